# Sourced by mvnw and gokafka: sets and exports JAVA_HOME to a JDK that can build this project, or says what is missing
# and exits. An older JAVA_HOME or PATH java is passed over, not an error: many machines have one.

JDK_NEEDED=25
HOME=${HOME:-/} # a container may have none

# A JDK has javac; its "release" file tells the version without the cost of starting it.
is_jdk() {
  [ -x "$1/bin/javac" ] && [ -r "$1/release" ] || return 1
  v=$(sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release")
  [ "${v:-0}" -ge "$JDK_NEEDED" ]
}

# PATH's java is usually a chain of symlinks into a JDK's bin.
path_jdk() {
  j=$(command -v javac) || return 1
  while [ -L "$j" ]; do
    l=$(readlink "$j")
    case $l in /*) j=$l ;; *) j=${j%/*}/$l ;; esac
  done
  (cd "${j%/*}/.." 2>/dev/null && pwd -P)
}

find_jdk() {
  for h in "${JAVA_HOME:-}" "$(path_jdk)" \
    /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/* /opt/java/* /usr/local/*jdk* \
    "$HOME"/.sdkman/candidates/java/* "$HOME"/.jdks/* "$HOME"/.jdks/*/Contents/Home "$HOME"/jdk* \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    /Library/Java/JavaVirtualMachines/*/Contents/Home "$HOME"/Library/Java/JavaVirtualMachines/*/Contents/Home; do
    if is_jdk "$h"; then
      JAVA_HOME=$h
      export JAVA_HOME
      return 0
    fi
  done
  return 1
}

# Prints the command that installs a JDK on this system, or nothing. docs/start/install.md has the same commands.
# A subshell, as os-release sets variables. Fedora and openSUSE have what jlink needs in a package of its own, jmods.
jdk_command() (
  sudo="sudo "
  [ "$(id -u)" != 0 ] || sudo=
  ID='' ID_LIKE='' VERSION_CODENAME=''
  if [ "$(uname -s)" = Darwin ]; then
    ID=macos
  elif [ -r /etc/os-release ]; then
    . /etc/os-release
  fi
  apt="${sudo}apt-get update && ${sudo}apt-get install -y"
  rpms="java-$JDK_NEEDED-openjdk-devel java-$JDK_NEEDED-openjdk-jmods"
  case " $ID $ID_LIKE $VERSION_CODENAME " in
    *" macos "*) echo "brew install openjdk@$JDK_NEEDED" ;;
    *" bookworm "*) echo "$apt extrepo && ${sudo}extrepo enable temurin && $apt temurin-$JDK_NEEDED-jdk" ;; # Debian 12 has only 17
    *" bullseye "* | *" buster "* | *" focal "* | *" amzn "*) ;; # these lack the packages of their relatives
    *" debian "* | *" ubuntu "*) echo "$apt openjdk-$JDK_NEEDED-jdk-headless" ;;
    *" fedora "* | *" rhel "*) echo "${sudo}dnf install -y $rpms" ;;
    *" suse "* | *" opensuse "*) echo "${sudo}zypper install -y $rpms" ;;
    *" arch "*) echo "${sudo}pacman -S --needed jdk$JDK_NEEDED-openjdk" ;;
  esac
)

find_jdk || {
  exec >&2
  echo "gokafka: the build needs a JDK $JDK_NEEDED or newer (with javac, not a JRE), and none was found."
  command=$(jdk_command)
  if [ -n "$command" ]; then
    printf 'This command installs one. Then run your command again.\n\n    %s\n\n' "$command"
  else
    echo "Unpack Temurin $JDK_NEEDED from https://adoptium.net into ~/.jdks. Then run your command again."
  fi
  echo "The search covers PATH, /usr/lib/jvm, /opt, ~/.sdkman, ~/.jdks and the like."
  echo "For a JDK in another place, set JAVA_HOME (now ${JAVA_HOME:-not set})."
  exit 1
}
