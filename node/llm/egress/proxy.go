package egress

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// proxyKind is the section of the encrypted settings that holds the complete URL of a proxy with a password. The key is
// the masked URL, which is all that the LLM settings hold.
const proxyKind = "cloud-proxy"

func (g *Gate) storedProxies() setting.Group[string] {
	return setting.NewGroup[string](g.cfg.Secrets, proxyKind)
}

// mayEncryptProxy reports whether proxy has a secret that all nodes can read from the encrypted settings.
func (g *Gate) mayEncryptProxy(proxy string) bool {
	_, err := outbound.ParseProxy(proxy)
	return err == nil && outbound.MaskURL(proxy) != proxy && g.cfg.Secrets != nil && (g.cfg.NeedsPlainProxy == nil || !g.cfg.NeedsPlainProxy())
}

// encryptProxy stores proxy in the encrypted settings, and returns the masked URL for the LLM settings.
func (g *Gate) encryptProxy(ctx context.Context, proxy string) (string, error) {
	masked := outbound.MaskURL(proxy)
	return masked, g.storedProxies().At(masked).Overwrite(ctx, proxy)
}

// deleteOtherProxies deletes the encrypted URLs of all proxies but the one in use.
func (g *Gate) deleteOtherProxies(ctx context.Context, masked string) (err error) {
	if g.cfg.Secrets == nil {
		return nil
	}
	for _, key := range g.storedProxies().Keys("") {
		if key != masked {
			err = errors.Join(err, g.storedProxies().At(key).Delete(ctx))
		}
	}
	return err
}

// completeProxy returns the proxy of the settings with its password.
func (g *Gate) completeProxy(proxy string) (string, error) {
	if g.cfg.Secrets == nil || proxy == "" {
		return proxy, nil
	}
	complete, version, err := g.storedProxies().At(proxy).Get()
	switch {
	case version == 0:
		return proxy, nil
	case err != nil:
		return "", refusalError(doc.DetailCloudPolicy, "the password of the proxy cannot be decrypted: enter the proxy of the LLM settings again")
	}
	return complete, nil
}

// encryptStoredProxy encrypts the password of the proxy in the LLM settings, once all nodes can read it that way.
func (g *Gate) encryptStoredProxy(ctx context.Context) error {
	s, err := g.settings.Get()
	if err != nil || !g.mayEncryptProxy(s.Proxy) {
		return err
	}
	masked, err := g.encryptProxy(ctx, s.Proxy)
	if err == nil {
		_, err = g.settings.Change(ctx, s.Revision, func(current *doc.LLMSettings) error { current.Proxy = masked; return nil })
	}
	return err
}
