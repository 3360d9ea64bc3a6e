// The interface of avif.wasm, which ../avif.go calls. Nothing is freed, because each instance decodes one file.
#include <avif/avif.h>

// The size and the bit depth of an image.
struct info {
	uint32_t width, height, depth;
};

// decode describes the first frame of a file if pixels is null. Otherwise, it writes that frame as premultiplied RGBA,
// with 16 bits for each sample if the depth exceeds 8. It returns 0 on failure.
[[clang::export_name("decode")]] int decode(const uint8_t *file, size_t size, struct info *info, uint8_t *pixels) {
	avifDecoder *decoder = avifDecoderCreate();
	if (!decoder)
		return 0;
	decoder->ignoreExif = decoder->ignoreXMP = AVIF_TRUE;
	decoder->strictFlags = AVIF_STRICT_DISABLED;
	if (avifDecoderSetIOMemory(decoder, file, size) || avifDecoderParse(decoder) || (pixels && avifDecoderNextImage(decoder)))
		return 0;
	const avifImage *frame = decoder->image;
	if (!pixels) {
		*info = (struct info){frame->width, frame->height, frame->depth};
		return 1;
	}
	if (frame->width != info->width || frame->height != info->height)
		return 0;
	avifRGBImage rgba;
	avifRGBImageSetDefaults(&rgba, frame);
	rgba.depth = info->depth > 8 ? 16 : 8;
	rgba.alphaPremultiplied = AVIF_TRUE;
	rgba.pixels = pixels;
	rgba.rowBytes = rgba.width * avifRGBImagePixelSize(&rgba);
	return avifImageYUVToRGB(frame, &rgba) == AVIF_RESULT_OK;
}
