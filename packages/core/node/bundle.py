"""bundle.py MODULE [NAME=MODULE…]: prints MODULE with all that it requires as one module of Node's own.

Those of a package are named by their files; other packages that it wants are given as NAME=MODULE. What is found
nowhere is Node's ("node:http") and stays a call of require.
"""

import json
import os
import re
import sys

packages = dict(argument.split("=", 1) for argument in sys.argv[2:])
modules: dict[str, tuple[dict[str, str], str]] = {}
waiting = [os.path.normpath(sys.argv[1])]


def find(name: str, folder: str) -> str | None:
    if not name.startswith("."):
        return packages.get(name)
    path = os.path.normpath(os.path.join(folder, name))
    return next((file for file in (path, path + ".js", path + "/index.js") if os.path.isfile(file)), None)


while waiting:
    path = waiting.pop()
    if path in modules:
        continue
    with open(path, encoding="utf-8") as file:
        text = re.sub(r"(?m)^//# sourceMappingURL=.*", "", file.read())
    links: dict[str, str] = {}
    for name in re.findall(r"\brequire\(['\"]([^'\"]+)['\"]\)", text):
        if found := find(name, os.path.dirname(path)):
            links[name] = found = os.path.normpath(found)
            waiting.append(found)
    modules[path] = (links, text)

print("'use strict';\nconst esbuildDetection = 1;\nconst modules = {")
for path, (links, text) in sorted(modules.items()):
    print(f"{json.dumps(path)}: [{json.dumps(links, sort_keys=True)}, function (module, exports, require) {{\n{text}\n}}],")
print(f"""}};
const loaded = {{}};
function load(path) {{
  if (!loaded[path]) {{
    const [links, run] = modules[path];
    const module = loaded[path] = {{ exports: {{}} }};
    run.call(module.exports, module, module.exports, (name) => links[name] ? load(links[name]) : require(name));
  }}
  return loaded[path].exports;
}}
module.exports = load({json.dumps(os.path.normpath(sys.argv[1]))});""")
