FROM localhost/pallet/python-dev AS build
# pip's own bytecode would hold the name of a temporary directory.
RUN --mount=from=python-lock,target=/python \
    pip install --no-index --no-deps --no-compile --target /app -r /python/locked.txt \
 && python3 -m compileall -q --invalidation-mode unchecked-hash /app

FROM localhost/pallet/python
COPY --from=build /app /app
COPY hello.py /app/
ENTRYPOINT ["python3", "/app/hello.py"]
