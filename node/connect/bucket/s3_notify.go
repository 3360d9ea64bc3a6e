package bucket

import (
	"context"
	"errors"
	"net/http"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/notification"
)

// errNoTarget means that the server has no notification target named webhookTarget.
var errNoTarget = errors.New("the server has no such webhook target")

// webhookARN returns the Amazon Resource Name (ARN) by which a MinIO server in the given region identifies Recto's
// webhook for notifications of new objects.
func webhookARN(region string) notification.Arn {
	return notification.NewArn("minio", "sqs", region, webhookTarget, "webhook")
}

// enableNotifications configures the bucket on a MinIO server to notify Recto's webhook of each new object.
// Existing notification rules are kept. changed is false if the rule was already there.
func (s *s3) enableNotifications(ctx context.Context) (changed bool, err error) {
	all, err := s.c.GetBucketNotification(ctx, s.a.bucket)
	if err != nil {
		return false, s.translateError("set notifications of", err)
	}
	to := webhookARN(s.setting.Region)
	rule := notification.NewConfig(to)
	rule.AddEvents(objectCreatedEvent)
	if s.a.prefix != "" {
		rule.AddFilterPrefix(s.a.prefix)
	}
	for _, q := range all.QueueConfigs {
		if q.Queue == to.String() && q.Equal(rule.Events, s.a.prefix, "") {
			return false, nil
		}
	}
	all.AddQueue(rule)
	err = s.c.SetBucketNotification(ctx, s.a.bucket, all)
	if res := minio.ToErrorResponse(err); err != nil && res.StatusCode == http.StatusBadRequest && strings.Contains(res.Message, "ARN") {
		return false, errors.Join(errNoTarget, err)
	}
	return err == nil, s.translateError("set notifications of", err)
}
