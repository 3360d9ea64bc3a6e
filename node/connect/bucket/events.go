package bucket

import (
	"context"
	"errors"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
)

// webhookTarget is the name of Recto's webhook target in MinIO's configuration.
const webhookTarget = "recto"

// ApplyEvents configures the bucket's server to send notifications of new objects, if the key is permitted to.
// Otherwise the result describes the remaining manual steps, with their commands.
func (b *Buckets) ApplyEvents(ctx context.Context, name string) (doc.BucketEvents, error) {
	s, _, err := b.settings().Load(name)
	if err != nil {
		return doc.BucketEvents{}, err
	}
	instructions, err := b.EventInstructions(name)
	if err != nil {
		return doc.BucketEvents{}, err
	}
	src, a, err := newSource(s.BucketSetting)
	if err != nil {
		return doc.BucketEvents{}, err
	}
	server, ok := src.(*s3)
	if !ok {
		return doc.BucketEvents{Text: "Azure sends notifications through a separate service, Event Grid, which this key cannot configure.\n\n" + instructions}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, connectionTestTimeout)
	defer cancel()
	changed, err := server.enableNotifications(ctx)
	where := a.bucket + "/" + a.prefix
	switch {
	case err == nil && changed:
		return doc.BucketEvents{Set: true, Text: fmt.Sprintf("%s now notifies its webhook target %q whenever an object is added to %s.\n", a.host, webhookTarget, where)}, nil
	case err == nil:
		return doc.BucketEvents{Set: true, Text: fmt.Sprintf("No change was needed: %s already notifies its webhook target %q whenever an object is added to %s.\n", a.host, webhookTarget, where)}, nil
	case errors.Is(err, errNoTarget):
		return doc.BucketEvents{Text: fmt.Sprintf("%s has no webhook target %q yet. Its administrator must create one and restart the server:\n\n%s\nThen run this command again. None of this is needed if \"recto connect bucket test %s\" reports that the server sends notifications directly.\n", a.host, webhookTarget, targetCommands(b.eventsURL(name)), name)}, nil
	}
	return doc.BucketEvents{Text: fmt.Sprintf("Nothing was changed: %s.\n\n%s", messageOf(err), instructions)}, nil
}

// eventsURL returns the API endpoint that receives a bucket's notifications.
func (b *Buckets) eventsURL(name string) string {
	return b.cfg.URL() + "/api/v1/buckets/" + name + "/events"
}

// targetCommands returns the MinIO client (mc) commands that create a webhook target for the endpoint URL.
func targetCommands(endpoint string) string {
	return fmt.Sprintf(`  mc admin config set SERVER notify_webhook:%s endpoint=%q auth_token="Bearer KEY"
  mc admin service restart SERVER
`, webhookTarget, endpoint)
}

// EventInstructions returns instructions for configuring the bucket's server to notify the API of new objects.
func (b *Buckets) EventInstructions(name string) (string, error) {
	s, _, err := b.settings().Load(name)
	if err != nil {
		return "", err
	}
	a, err := parseAddress(s.BucketSetting)
	if err != nil {
		return "", err
	}
	head := fmt.Sprintf(`Notifications are optional: Recto lists the bucket at least once a minute and misses no objects.
For immediate imports, configure the server to send a POST request to any node whenever an object is added:

  %s
  Authorization: Bearer KEY        create the key with: recto keys add bucket --role station

The request body is ignored.
`, b.eventsURL(name))
	if a.kind == kindAzure {
		return head, nil
	}
	return head + fmt.Sprintf(`
MinIO can notify Recto directly; "recto connect bucket test %s" reports whether it does.
If direct notifications are not permitted, configure a webhook with the MinIO client (mc):

%s  mc event add SERVER/%s %s --event put --prefix %q
`, name, targetCommands(b.eventsURL(name)), a.bucket, webhookARN(s.Region), a.prefix), nil
}
