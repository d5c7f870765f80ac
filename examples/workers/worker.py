"""Works on the jobs of a queue: python3 worker.py QUEUE BROKER-URL..."""
import http.client, json, os, random, signal, sys, threading, time, urllib.error, urllib.parse, urllib.request

def handle(mail):  # your code; an exception makes the queue retry the job
    print("sent to", mail["to"], flush=True)

queue, *brokers = sys.argv[1:]
random.shuffle(brokers)
headers = {"Content-Type": "application/json"}
if "AUTHORIZATION" in os.environ:
    headers["Authorization"] = os.environ["AUTHORIZATION"]

def call(action, **body):  # every call is safe to repeat, on any broker
    while True:
        url = f"{brokers[0]}/v1/queues/{urllib.parse.quote(queue, safe='')}/{action}"
        try:
            with urllib.request.urlopen(urllib.request.Request(url, json.dumps(body).encode(), headers), timeout=30) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            print(url, error.code, error.read().decode(), file=sys.stderr)
            if error.code == 409: return  # the job is no longer ours
            if error.code < 500 and error.code != 429: sys.exit(1)
        except (OSError, http.client.HTTPException) as error:
            print(url, error, file=sys.stderr)
        brokers[:] = brokers[1:] + brokers[:1]
        time.sleep(1)

def renew(receipt, done):
    while not done.wait(15):
        call("extend", receipts=[receipt], lockMs=60_000)

stopping = threading.Event()
while not stopping.is_set():
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    for job in call("receive", lockMs=60_000, valueFormat="json")["jobs"]:
        signal.signal(signal.SIGTERM, lambda *_: stopping.set())  # finish this job first
        threading.Thread(target=renew, args=(job["receipt"], done := threading.Event()), daemon=True).start()
        try:
            handle(job["value"])
            result = {"outcome": "accept"}
        except Exception as error:
            result = {"outcome": "release", "reason": job.get("valueError", repr(error))}
        call("settle", settlements=[{"receipt": job["receipt"], **result}])
        done.set()
