# Keycloak, only for tests: the provider that many organisations host themselves (Apache-2.0). It runs as a separate process and is never linked or shipped.
KEYCLOAK_VERSION := 26.7.3
KEYCLOAK         := $(CURDIR)/.cache/keycloak/keycloak-$(KEYCLOAK_VERSION)

$(KEYCLOAK)/ready:
	$(call debian,default-jre-headless maven unzip)
	mvn -q -B dependency:copy -Dartifact=org.keycloak:keycloak-quarkus-dist:$(KEYCLOAK_VERSION):zip -DoutputDirectory=$(dir $(KEYCLOAK))
	cd $(dir $(KEYCLOAK)) && unzip -qo keycloak-quarkus-dist-$(KEYCLOAK_VERSION).zip && rm keycloak-quarkus-dist-$(KEYCLOAK_VERSION).zip
	$(KEYCLOAK)/bin/kc.sh build --db=dev-mem
	@touch $@
