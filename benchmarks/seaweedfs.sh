# Starts SeaweedFS on loopback, in the current folder, and makes the bucket "bucket". For the benchmarks that set $tools.
export AWS_EC2_METADATA_DISABLED=true AWS_ACCESS_KEY_ID=test AWS_SECRET_ACCESS_KEY=test-secret
export RCLONE_CONFIG=/dev/null RCLONE_S3_PROVIDER=SeaweedFS RCLONE_S3_ENDPOINT=http://127.0.0.1:16000
export RCLONE_S3_ACCESS_KEY_ID=$AWS_ACCESS_KEY_ID RCLONE_S3_SECRET_ACCESS_KEY=$AWS_SECRET_ACCESS_KEY
mkdir s3
"$tools/weed" server -dir=s3 -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false -master.peers=none \
  -master.volumeSizeLimitMB=1024 -volume.max=100 -volume.preStopSeconds=0 -master.port=16001 -master.port.grpc=16002 \
  -volume.port=16003 -volume.port.grpc=16004 -filer.port=16005 -filer.port.grpc=16006 \
  -s3 -s3.port=16000 -s3.port.grpc=16007 -s3.port.iceberg=0 >weed.log 2>&1 &
"$tools/rclone" --retries 30 --retries-sleep 1s -q mkdir :s3:bucket
