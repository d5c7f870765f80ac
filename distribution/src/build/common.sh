# Sourced by the scripts that make an image. They run with any POSIX shell and tools, on Linux and macOS.
# shellcheck shell=sh disable=SC2034
root=$(cd "$(dirname "$0")/../../.." && pwd -P)
scripts=$root/distribution/src/build
target=$root/distribution/target
# The modules that plugins and features compile against.
sdk_modules="api common testing/faulty-disk testing/tck support http kernel features/contract"

fail() {
  echo "gokafka: $*" >&2
  exit 1
}

# Prints a platform as the archives name it, such as linux-x86_64 or macos-aarch64.
platform_name() { # OS-ARCH
  echo "$1" | tr '[:upper:]' '[:lower:]' | sed 's/^darwin-/macos-/; s/-amd64$/-x86_64/; s/-arm64$/-aarch64/'
}

# The JDK decides, not the machine: a JDK for x86-64 also runs on Apple's ARM processors.
jdk_platform() {
  os=$(release_value "$JAVA_HOME" OS_NAME)
  [ "$(release_value "$JAVA_HOME" LIBC)" != musl ] || os=${os}musl
  platform_name "$os-$(release_value "$JAVA_HOME" OS_ARCH)"
}

release_value() { # JAVA_HOME KEY
  [ ! -r "$1/release" ] || sed -n "s/^$2=\"\(.*\)\"\$/\1/p" "$1/release"
}

# The next two functions print one jar a line.
plugin_jars() { # PLUGIN VERSION
  echo "$root/modules/$1/target/gokafka-$1-$2.jar"
  tr ':' '\n' <"$root/modules/$1/target/plugin.path" | awk NF
}

boot_jars() {
  tr ':' '\n' <"$target/boot.path" | awk NF
  ls "$target"/boot/*.jar
}

# Prints the files of the manual, the examples and the .proto files, relative to the repository's root.
manual_files() {
  (cd "$root" && find CHANGELOG.md docs examples modules/transport-grpc-proto/src/main/proto \
    \( -name target -o -name node_modules -o -name __pycache__ -o -name '.?*' \) \
    -prune -o -type f -print | LC_ALL=C sort)
}

# The files belong to root, whoever has built them. COPYFILE_DISABLE keeps macOS from adding its own files.
pack() { # IMAGE ARCHIVE
  case $(tar --version 2>/dev/null) in
    *GNU*) flags="--owner=0 --group=0 --numeric-owner --sort=name" ;;
    *bsdtar*) flags="--uid 0 --gid 0 --numeric-owner --no-xattrs" ;;
    *) flags= ;;
  esac
  # shellcheck disable=SC2086
  COPYFILE_DISABLE=1 tar $flags -C "$(dirname "$1")" -czf "$2.new" "$(basename "$1")"
  mv "$2.new" "$2"
}

sha256() { # FILE...
  if command -v sha256sum >/dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi
}
