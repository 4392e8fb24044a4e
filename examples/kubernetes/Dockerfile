# The command line as an image, for Kubernetes and for Compose. docs/guide/command-line.md#as-an-image says how to build it.
FROM eclipse-temurin:25-jre
ADD confab-*.tar.gz /opt/
# On the PATH, so that `kubectl exec POD -- confab status` works. The launcher uses exec: the JVM gets SIGTERM, and a voter hands its vote over.
RUN ln -s /opt/confab-*/bin/confab /usr/local/bin/confab \
    && ln -s /opt/confab-*/lib/confab-cli.jar /usr/local/lib/confab-cli.jar
# A number, because runAsNonRoot cannot check a name.
USER 1000
EXPOSE 7600 7680
ENTRYPOINT ["confab"]
CMD ["--help"]
