package main

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/packaging/samples"
)

// uploadCount is the number of documents that the demo uploads. The leader is killed after half of them.
const uploadCount = 60

// upload is a file that the cluster has acknowledged.
type upload struct {
	samples.File
	id doc.ID
}

// showFailover uploads documents, kills the leader meanwhile, checks every document, and restarts the node.
func (d *demo) showFailover(ctx context.Context) error {
	c, err := d.newClient(0)
	if err != nil {
		return err
	}
	d.announce("Uploading %d more documents to the nodes in turn.", uploadCount-len(d.earlier))
	before, err := d.uploadFirstHalf(ctx, c)
	if err != nil {
		return err
	}
	killed, err := d.findLeader(ctx, c)
	if err != nil {
		return err
	}
	killed.process.kill()
	d.announce("Killed the leader, %s, with kill -9 after %d uploads.", killed.name, len(before))
	after, err := d.uploadAll(ctx, generateInvoices(len(before), uploadCount-len(before)))
	if err != nil {
		return err
	}
	leader, err := d.findLeader(ctx, c)
	if err != nil {
		return err
	}
	d.announce("%s is the new leader. The two nodes accepted the other %d uploads.", leader.name, len(after))
	if err := d.printOutcome(ctx, c, append(before, after...), killed); err != nil {
		return err
	}
	if err := d.startNode(ctx, killed); err != nil {
		return err
	}
	d.announce("Restarted %s.", killed.name)
	return d.waitForReplicas(ctx)
}

// uploadFirstHalf uploads generated invoices, waits for their results, and then uploads the sample documents. Scans
// take seconds, so the nodes are still reading them when it returns.
func (d *demo) uploadFirstHalf(ctx context.Context, c *client.Client) ([]upload, error) {
	files, err := readSamples(d.samples)
	if err != nil {
		return nil, err
	}
	finished, err := d.uploadAll(ctx, generateInvoices(len(d.earlier), uploadCount/2-len(files)-len(d.earlier)))
	if err != nil {
		return nil, err
	}
	if err := d.awaitResults(ctx, c, finished); err != nil {
		return nil, err
	}
	unfinished, err := d.uploadAll(ctx, files)
	return slices.Concat(d.earlier, finished, unfinished), err
}

// readSamples returns the PDF files in dir.
func readSamples(dir string) ([]samples.File, error) {
	paths, err := filepath.Glob(filepath.Join(dir, "*.pdf"))
	if err != nil {
		return nil, err
	}
	var files []samples.File
	for _, path := range paths {
		content, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		files = append(files, samples.File{Name: filepath.Base(path), Content: content})
	}
	return files, nil
}

func generateInvoices(first, count int) []samples.File {
	var files []samples.File
	for n := first; n < first+count; n++ {
		files = append(files, samples.Invoice(n, time.Now().AddDate(0, 0, n-100)))
	}
	return files
}

// uploadAll sends the files to the nodes in turn. Like any client, it repeats an upload that was not acknowledged.
func (d *demo) uploadAll(ctx context.Context, files []samples.File) ([]upload, error) {
	var uploads []upload
	for i, file := range files {
		c, err := d.newClient(i)
		if err != nil {
			return nil, err
		}
		var receipt doc.Receipt
		err = d.retry(ctx, "the upload of "+file.Name, func() (err error) {
			receipt, err = c.Submit(ctx, file.Name, bytes.NewReader(file.Content), int64(len(file.Content)), client.SubmitOptions{})
			return err
		})
		c.Close()
		if err != nil {
			return nil, err
		}
		uploads = append(uploads, upload{file, receipt.ID})
	}
	return uploads, nil
}

// printOutcome checks every upload while the killed node is down, and prints how many documents each node has read.
func (d *demo) printOutcome(ctx context.Context, c *client.Client, uploads []upload, killed *node) error {
	if err := d.awaitResults(ctx, c, uploads); err != nil {
		return err
	}
	d.announce("All %d documents have a result and an unchanged original. None is missing.", len(uploads))
	remainder := len(uploads) // the killed node's counter is gone
	for _, n := range d.nodes {
		if n == killed {
			continue
		}
		count, err := d.countProcessed(ctx, n)
		if err != nil {
			return err
		}
		remainder -= count
		fmt.Printf("          %s read %2d\n", n.name, count)
	}
	fmt.Printf("          %s read %2d before it was killed\n", killed.name, remainder)
	return nil
}

func (d *demo) awaitResults(ctx context.Context, c *client.Client, uploads []upload) error {
	for _, u := range uploads {
		if err := d.retry(ctx, "the result of "+u.Name, func() error { return checkUpload(ctx, c, u) }); err != nil {
			return err
		}
	}
	return nil
}

// checkUpload returns an error unless the document has a result and its original is the uploaded file.
func checkUpload(ctx context.Context, c *client.Client, u upload) error {
	record, err := c.GetWait(ctx, u.id, 5*time.Second)
	if err != nil {
		return err
	}
	if record.Result == nil || record.State != doc.StateDone && record.State != doc.StateReview {
		return fmt.Errorf("its state is %s", record.State)
	}
	body, _, err := c.Original(ctx, u.id)
	if err != nil {
		return err
	}
	defer body.Close()
	original, err := io.ReadAll(body)
	if err == nil && !bytes.Equal(original, u.Content) {
		return fmt.Errorf("the original of %s differs from the upload", u.id)
	}
	return err
}

var processedMetric = regexp.MustCompile(`(?m)^recto_documents_total\{outcome="(?:done|review)".*\} (\d+)$`)

// countProcessed returns the number of documents that n has processed since it started.
func (d *demo) countProcessed(ctx context.Context, n *node) (int, error) {
	metrics, err := get(ctx, n.url()+"/metrics", d.key)
	if err != nil {
		return 0, err
	}
	total := 0
	for _, match := range processedMetric.FindAllStringSubmatch(metrics, -1) {
		count, err := strconv.Atoi(match[1])
		if err != nil {
			return 0, err
		}
		total += count
	}
	return total, nil
}

var httpClient = &http.Client{Timeout: 10 * time.Second}

// get returns the body of a successful response. key is an API key, or empty.
func get(ctx context.Context, url, key string) (string, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return "", err
	}
	if key != "" {
		req.Header.Set("Authorization", "Bearer "+key)
	}
	res, err := httpClient.Do(req)
	if err != nil {
		return "", err
	}
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err == nil && res.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s: %s", url, res.Status, body)
	}
	return string(body), err
}
