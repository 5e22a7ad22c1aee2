"""validate.py SBOM...: spdx-tools accepts each document, each package has a supplier, and no id is used twice."""

import sys

from spdx_tools.spdx.parser.parse_anything import parse_file
from spdx_tools.spdx.validation.document_validator import validate_full_spdx_document


def problems(files: list[str]) -> list[str]:
    found: list[str] = []
    ids: set[str] = set()
    for file in files:
        document = parse_file(file)
        found += [f"{file}: {each.validation_message}" for each in validate_full_spdx_document(document)]
        for package in document.packages:
            if package.spdx_id in ids:
                found.append(f"{file}: {package.spdx_id} is used twice")
            if not package.supplier:
                found.append(f"{file}: {package.name} has no supplier")
            ids.add(package.spdx_id)
    return found


if __name__ == "__main__":
    sys.exit("\n".join(problems(sys.argv[1:])) or 0)
