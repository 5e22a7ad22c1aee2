FROM localhost/pallet/java AS build
COPY --from=localhost/user/ant . /
COPY --chown=1000:1000 . .
RUN ant

FROM localhost/pallet/jre
COPY --from=build /home/user/hello.jar /
CMD ["java", "-jar", "/hello.jar"]
