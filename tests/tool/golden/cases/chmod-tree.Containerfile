FROM scratch
COPY --chmod=750 plain /p
COPY --chmod=6755 --chown=9:10 hard /h
