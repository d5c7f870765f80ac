# Joins the image's jars with their licences: awk -f libraries.awk pom.xml libraries.txt JAR-LIST
# Prints a line for each library, with tabs between: package URL, licence, copyright, package URL of the jar around it.

FNR == 1 { part++ }

part == 1 && /^ *<[a-z0-9.-]+\.version>/ {
  split($0, element, /[<>]/)
  versions[element[2]] = element[3]
}

part == 2 && /^(jar|in) / {
  split($0, field, / +\| +/)
  n++
  kind[n] = field[1]; artifact[n] = field[2]; origin[n] = field[3]; terms[n] = field[4] "\t" field[5]
}

part == 3 {
  file = $0
  sub(/.*\//, "", file)
  sub(/\.jar$/, "", file)
  if (file in seen) next
  seen[file] = 1
  depth = split($0, path, "/")
  match(file, /-[0-9]/)
  describe(substr(file, 1, RSTART - 1), substr(file, RSTART + 1), path[depth - 1])
}

END { exit unknown }

function describe(name, version, folder,    i, url) {
  if (name ~ /^gokafka-/) {
    url = "pkg:maven/io.gokafka/" name "@" version
    print url "\tMIT\tCopyright the gokafka authors\t"
  }
  for (i = 1; i <= n && url == ""; i++) {
    if (kind[i] == "jar" && matches_any(artifact[i], name, folder)) {
      url = "pkg:maven/" origin[i] "/" name "@" version
      print url "\t" terms[i] "\t"
    }
  }
  if (url == "") {
    print "gokafka: the licence of " name " is unknown. Add a line to distribution/src/build/libraries.txt." | "cat >&2"
    unknown = 1
  }
  for (i = 1; i <= n; i++) {
    if (kind[i] == "in" && artifact[i] == name) print with_version(origin[i]) "\t" terms[i] "\t" url
  }
}

function matches_any(list, name, folder,    patterns, i) {
  for (i = split(list, patterns, " "); i > 0; i--) {
    if (matches(patterns[i], name) || patterns[i] == folder "/" name) return 1
  }
  return 0
}

function matches(pattern, name) {
  return sub(/\*$/, "", pattern) ? index(name, pattern) == 1 : name == pattern
}

function with_version(url,    at, property) {
  if (!(at = index(url, "${"))) return url
  property = substr(url, at + 2, length(url) - at - 2)
  if (!(property in versions)) {
    print "gokafka: libraries.txt uses " property ", which the root pom does not set." | "cat >&2"
    unknown = 1
  }
  return substr(url, 1, at - 1) versions[property]
}
