# MinIO, only for tests: the object store that node/store/blob is tested against. It runs
# as a separate process and is never linked or shipped (AGPL-3.0).
MINIO_VERSION := v0.0.0-20260212201848-7aac2a2c5b7c
MINIO_BIN     := $(CACHE)/minio/$(MINIO_VERSION)/minio

.PHONY: minio
minio: $(MINIO_BIN)
	@mkdir -p $(CACHE)/bin && ln -sfn ../$(MINIO_BIN:$(CACHE)/%=%) $(CACHE)/bin/minio

$(MINIO_BIN):
	@echo "installing MinIO $(MINIO_VERSION) for the tests (once; several minutes)"
	@mkdir -p $(@D)
	GOBIN="$$PWD/$(@D)" nice -n 10 go install github.com/minio/minio@$(MINIO_VERSION)
