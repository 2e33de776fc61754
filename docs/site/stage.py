"""stage.py DIR: copies the pages that README.md leads to into DIR, in the form that docfx needs.

The pages are written for a repository browser, which can show a directory or a source file. A static site cannot, so each of
those gets a page, and its links are redirected. Run it from the top of the repository.
"""

import json
import os
import re
import shutil
import sys
from pathlib import Path

# Code and comments come first, so that a link inside them is not matched.
LINK = re.compile(
    r"^ *(?P<fence>`{3,})(?s:.*?)^ *(?P=fence)|<!--(?s:.*?)-->|(?P<ticks>`+).+?(?P=ticks)"
    r"|\]\((?P<path>[^)#:\s]+)(?P<anchor>#[^)\s]*)?\)",
    re.MULTILINE,
)
LANGUAGES = {".cs": "csharp", ".mommie": "mommie", ".proof": "mommie", ".deploy": "mommie", ".mechanisms": "mommie"}
INDEX = Path("docs/README.md")
CONTRIBUTORS_INDEXES = [Path("docs/internals/README.md"), Path("docs/adr/README.md")]
API_INDEX = Path("docs/site/api.md")


def resolve(page, link):
    """The file or directory that a link shows, relative to the repository."""
    target = Path(os.path.normpath((page if page.is_dir() else page.parent) / link))
    if target.parts[:1] == ("..",) or not target.exists():
        sys.exit(f"{page}: broken link: {link}")
    return target / "README.md" if (target / "README.md").is_file() else target


def staged(path):
    """Where a file or directory of the repository goes in the site's source."""
    if path == API_INDEX:
        return Path("api/index.md")
    if path.is_dir():
        return path / "index.md"
    if path.name == "README.md":
        return path.with_name("index.md")
    return path if path.suffix in (".md", ".png") else path.with_name(path.name + ".md")


def markdown(path):
    if path.is_dir():
        children = sorted(child for child in path.iterdir() if child.name not in ("bin", "obj"))
        return f"# {path}/\n\n" + "".join(f"- [{title(child)}]({child.name})\n" for child in children)
    text = path.read_text(encoding="utf-8")
    if path.suffix == ".md":
        return text
    # Without the list of headings, there is room for long lines.
    header = f"---\n_disableAffix: true\n---\n# {path.name}\n\n`{path}`\n\n"
    return f"{header}````{LANGUAGES.get(path.suffix, 'text')}\n{text.rstrip()}\n````\n"


def title(path):
    heading = path.suffix == ".md" and re.search("^# (.*)", markdown(path), re.MULTILINE)
    return heading[1].replace("`", "") if heading else path.name


def links(page, text):
    return [resolve(page, found["path"]) for found in LINK.finditer(text) if found["path"]]


def href(target, directory):
    return os.path.relpath(staged(target), directory)


def redirected(page):
    def redirect(found):
        if not found["path"]:
            return found[0]
        return f"]({href(resolve(page, found['path']), staged(page).parent)}{found['anchor'] or ''})"

    return LINK.sub(redirect, markdown(page))


def copy_pages(output, roots):
    seen, pending = set(roots), list(roots)
    while pending:
        path = pending.pop()
        destination = output / staged(path)
        destination.parent.mkdir(parents=True, exist_ok=True)
        if path.suffix == ".png":
            shutil.copy(path, destination)
            continue
        destination.write_text(redirected(path), encoding="utf-8")
        new = set(links(path, markdown(path))) - seen
        seen |= new
        pending += new


def entry(page, directory):
    return {"name": title(page), "href": href(page, directory)}


def entries_of(index, directory):
    """The pages below an index that it links to, in its order."""
    pages = [page for page in links(index, markdown(index)) if page.suffix == ".md" and index.parent in page.parents]
    return [entry(page, directory) for page in dict.fromkeys(pages)]


def manual_contents():
    """The pages of the manual, each in the first group of the index that links to it."""
    manual = INDEX.parent
    groups, seen = [{"name": "Get started", "items": [entry(INDEX, manual)]}], set()
    for line in markdown(INDEX).splitlines():
        if group := re.match("## (.+)", line):
            groups.append({"name": group[1], "items": []})
        for page in links(INDEX, line):
            if manual in page.parents and page not in seen:
                seen.add(page)
                groups[-1]["items"].append(entry(page, manual))
    return groups


def main(output):
    readme, protocols = Path("README.md"), Path("specs/README.md")
    project = [Path(name) for name in ("CHANGELOG.md", "SECURITY.md", "ARCHITECTURE.md", "CONTRIBUTING.md")]
    project += CONTRIBUTORS_INDEXES
    copy_pages(output, [readme, INDEX, protocols, API_INDEX, *project])
    contents = {
        ".": [
            {"name": "Manual", "href": "docs/", "topicHref": "docs/index.md"},
            {"name": "Protocols", "href": "specs/", "topicHref": "specs/index.md"},
            {"name": "C# API", "href": "api/", "topicHref": "api/index.md"},
            {"name": "Project", "dropdown": True, "items": [entry(page, ".") for page in project]},
        ],
        "docs": manual_contents(),
        "specs": [entry(protocols, "specs")]
        + [item for item in entries_of(protocols, "specs") if item["href"].endswith("index.md")],
    }
    for index in CONTRIBUTORS_INDEXES:
        contents[index.parent] = [entry(index, index.parent), *entries_of(index, index.parent)]
    for directory, items in contents.items():
        # JSON is YAML too, and Python's library can write it.
        (output / directory / "toc.yml").write_text(json.dumps(items, indent=2), encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
