FROM scratch
COPY ["one", "two", "/a b/"]
