# Azurite, only for tests: Microsoft's emulator of Azure Blob Storage. It runs as a
# separate process and is never linked or shipped.
AZURITE_VERSION := 3.38.0
AZURITE_DIR     := $(CACHE)/azurite/$(AZURITE_VERSION)
AZURITE_BIN     := $(AZURITE_DIR)/node_modules/.bin/azurite-blob

.PHONY: azurite
azurite: $(AZURITE_BIN)
	@mkdir -p $(CACHE)/bin && ln -sfn ../$(AZURITE_BIN:$(CACHE)/%=%) $(CACHE)/bin/azurite

$(AZURITE_BIN): | npm
	@echo "installing Azurite $(AZURITE_VERSION) for the tests (once; a minute)"
	@mkdir -p $(AZURITE_DIR)
	@nice -n 10 npm install --prefix $(AZURITE_DIR) --no-audit --no-fund --omit=optional --loglevel=error azurite@$(AZURITE_VERSION)

# Uploads many objects while the node and the object store are killed repeatedly.
.PHONY: soak-buckets
soak-buckets: minio azurite build ## Import 2,000 objects from MinIO and 200 from Azurite while Recto and the servers are killed
	RECTO_BUCKET_LISTED=100000 $(GO) test -count=1 -timeout 60m -run ManyObjects -v ./node/connect/bucket
	RECTO_BUCKET_OBJECTS=2000 RECTO_AZURE_OBJECTS=200 $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 90m -run 'OneDocumentAnObjectThroughKills' -v ./node/e2e
