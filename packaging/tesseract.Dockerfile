# The image recto with Tesseract, for nodes and remote workers. This file is not tested.
# Replace tesseract-ocr-ell (Greek) by the packages of your languages, and run:
#   docker build -t recto-tesseract - < tesseract.Dockerfile
# For an offline machine, move the image with docker save.
FROM debian:stable-slim
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates tzdata tesseract-ocr tesseract-ocr-ell \
    && install -d -o 65532 -g 65532 -m 700 /data
COPY --from=recto /usr/bin/recto /usr/bin/recto
USER 65532:65532
ENV HOME=/data RECTO_HOME=/data
VOLUME /data
HEALTHCHECK --start-period=30m CMD ["recto", "nodes", "ready"]
ENTRYPOINT ["/usr/bin/recto"]
CMD ["up", "--default-listen", ":8420"]
