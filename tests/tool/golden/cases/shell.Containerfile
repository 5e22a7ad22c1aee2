FROM scratch
COPY one /
SHELL ["/bin/bash", "-o", "pipefail", "-c"]
