FROM pallet/java AS build
COPY --from=user/ant . /
COPY --chown=1000:1000 . .
RUN ant

FROM pallet/jre
COPY --from=build /home/user/hello.jar /
CMD ["java", "-jar", "/hello.jar"]
