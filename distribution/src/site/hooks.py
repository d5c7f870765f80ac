"""Lets MkDocs build the pages as they are written for GitHub."""
import logging
import os
import re
from pathlib import Path

from markdown_it import MarkdownIt

log = logging.getLogger("mkdocs.hooks")

UPWARD_LINK = re.compile(r"\[([^][]*)]\((\.\./[^)#\s]*)(#[^)\s]*)?\)")
LIST_MARKER = re.compile(r" *((?:\d+\.|[-*]) )")
TABLE_ROW = re.compile(r"(?m)^ *\|.*\|$")
CODE = re.compile(r"`[^`]*`")
# The search should name a task before a design that has the same words.
SEARCH_BOOSTS = {"start": 2, "guides": 2, "operations": 2, "development": 0.2}


def on_config(config):
    """Makes the navigation from the headings and the lists of the contents."""
    config.nav = [{"Home": "README.md"}]
    chapter = pages = config.nav
    for line in Path(config.docs_dir, "README.md").read_text(encoding="utf-8").splitlines():
        if line.startswith("## "):
            chapter = pages = []
            config.nav.append({line[3:]: chapter})
        elif line.startswith("### "):
            pages = []
            chapter.append({line[4:]: pages})
        elif link := re.match(r"- \[(.+?)]\((.+?)\)", line):
            pages.append({link[1]: link[2]})


def on_page_markdown(markdown, page, config, **_):
    page.meta["search"] = {"boost": SEARCH_BOOSTS.get(page.file.src_uri.split("/")[0], 1)}
    source = Path(page.file.abs_src_path)
    docs = Path(config.docs_dir).resolve()
    markdown = UPWARD_LINK.sub(lambda link: site_link(link, source, docs), markdown)
    return with_wide_lists(TABLE_ROW.sub(with_plain_bars, markdown))


def site_link(link, source, docs):
    """The site has only the folder docs. A link to another file leads to the repository, or becomes text."""
    label, address, anchor = link.groups("")
    target = (source.parent / address).resolve()
    if target.is_relative_to(docs):
        return link[0]
    if not target.exists():
        log.warning("%s links to %s, which does not exist", source, address)
        return label
    path = target.relative_to(docs.parent).as_posix()
    if repository := os.environ.get("SOURCE_URL"):
        return f"[{label}]({repository}/{path}{anchor})"
    where = "" if label.strip("`") == path else f"`{path}` "
    return f"{label} ({where}in the source repository)"


def with_plain_bars(row):
    """In a table, GitHub needs a backslash before a bar in code. MkDocs would print that backslash."""
    return CODE.sub(lambda code: code[0].replace("\\|", "|"), row[0])


def with_wide_lists(markdown):
    """MkDocs needs an empty line before a list's item, and four spaces before the item's further lines."""
    lines = markdown.split("\n")
    prefixes = [""] * len(lines)
    for token in MarkdownIt().enable("table").parse(markdown):
        if token.type == "list_item_open":
            first, end = token.map
            marker = LIST_MARKER.match(lines[first])[1]
            prefixes[first] = "\n" + prefixes[first]
            for index in range(first + 1, end):
                prefixes[index] += " " * (4 - len(marker))
    return "\n".join(prefix + line if line else "" for prefix, line in zip(prefixes, lines))
