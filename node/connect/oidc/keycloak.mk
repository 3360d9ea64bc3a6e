# Keycloak, only for tests: the provider that many organisations host themselves (Apache-2.0). It runs as a separate process and is never linked or shipped.
KEYCLOAK_VERSION := 26.7.3
KEYCLOAK         := $(CACHE)/keycloak/keycloak-$(KEYCLOAK_VERSION)
KEYCLOAK_ZIP     := $(CACHE)/keycloak/keycloak-quarkus-dist-$(KEYCLOAK_VERSION).zip

$(KEYCLOAK)/ready:
	$(call require,java maven)
	$(call debian,unzip)
	mvn -q -B dependency:copy -Dartifact=org.keycloak:keycloak-quarkus-dist:$(KEYCLOAK_VERSION):zip -DoutputDirectory="$$PWD/$(dir $(KEYCLOAK))"
	unzip -qo $(KEYCLOAK_ZIP) -d $(dir $(KEYCLOAK)) && $(REMOVE) $(KEYCLOAK_ZIP)
	$(KEYCLOAK)/bin/kc.sh build --db=dev-mem
	@touch $@
