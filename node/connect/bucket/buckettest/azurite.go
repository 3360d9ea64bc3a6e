package buckettest

import (
	"context"
	"encoding/base64"
	"net"
	"os/exec"
	"syscall"
	"testing"

	"github.com/Azure/azure-sdk-for-go/sdk/azcore"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/container"
	"github.com/Azure/azure-sdk-for-go/sdk/storage/azblob/service"

	"github.com/recto-edge/recto/node/doc"
)

const account = "rectotest"

// Azurite is an Azure Blob Storage emulator process that belongs to one test.
type Azurite struct {
	*serverProcess
	*service.Client
	secret string
}

// NewAzurite starts an Azurite process for the test.
func NewAzurite(t *testing.T) *Azurite {
	t.Helper()
	p, bin := newServerProcess(t, "azurite", "RECTO_AZURITE")
	z := &Azurite{serverProcess: p, secret: base64.StdEncoding.EncodeToString([]byte(Secret))}
	host, port, err := net.SplitHostPort(p.Addr)
	if err != nil {
		t.Fatal(err)
	}
	p.healthPath = "/"
	p.stopSignal = syscall.SIGTERM // SIGKILL would lose the last seconds of writes
	p.run = func() *exec.Cmd {
		cmd := exec.Command(bin, "--blobHost", host, "--blobPort", port, "--location", p.dir, "--silent", "--skipApiVersionCheck", "--disableTelemetry")
		cmd.Env = append(cmd.Environ(), "AZURITE_ACCOUNTS="+account+":"+z.secret)
		return cmd
	}
	key, err := service.NewSharedKeyCredential(account, z.secret)
	if err == nil {
		z.Client, err = service.NewClientWithSharedKeyCredential("http://"+p.Addr+"/"+account, key, &service.ClientOptions{ClientOptions: azcore.ClientOptions{InsecureAllowCredentialWithHTTP: true}})
	}
	if err != nil {
		t.Fatal(err)
	}
	p.Start()
	return z
}

// CreateBucket creates an Azure container named bucket. It returns the setting with which Recto imports the blobs whose
// names begin with prefix.
func (z *Azurite) CreateBucket(bucket, prefix string) doc.BucketSetting {
	z.t.Helper()
	if _, err := z.CreateContainer(z.t.Context(), bucket, nil); err != nil {
		z.t.Fatal(err)
	}
	return doc.BucketSetting{URL: "http://" + z.Addr + "/" + account + "/" + bucket + "/" + prefix, Kind: "azure", Secret: z.secret}
}

// TryPut stores body as a blob and returns any error instead of failing the test.
func (z *Azurite) TryPut(ctx context.Context, bucket, key, body string) error {
	_, err := z.NewContainerClient(bucket).NewBlockBlobClient(key).UploadBuffer(ctx, []byte(body), nil)
	return err
}

// Keys returns the sorted names of all blobs in a container, or nil on error.
func (z *Azurite) Keys(bucket string) []string {
	var out []string
	for pager := z.NewContainerClient(bucket).NewListBlobsFlatPager(&container.ListBlobsFlatOptions{}); pager.More(); {
		page, err := pager.NextPage(z.t.Context())
		if err != nil {
			return nil
		}
		for _, b := range page.Segment.BlobItems {
			out = append(out, *b.Name)
		}
	}
	return out
}
