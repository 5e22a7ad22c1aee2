FROM localhost/pallet/node-dev AS build
WORKDIR /app
COPY package.json .
RUN --mount=from=npm-lock,target=/npm \
    cp /npm/package-lock.json . && npm ci --offline --omit=dev

FROM localhost/pallet/node
COPY --from=build /app/node_modules /app/node_modules
COPY hello.mjs /app/
ENTRYPOINT ["node", "/app/hello.mjs"]
