// The interface of heif.wasm, which ../heic.go calls. Nothing is freed, because each instance decodes one file.
#include <stdint.h>
#include <string.h>

#include <libheif/heif.h>
#include <libheif/heif_items.h>

// copy_plane appends the rows of a plane to *out, padded as ../layout.go expects. It returns false if the plane is too small.
static bool copy_plane(const heif_image *image, enum heif_channel channel, int width, int height, uint8_t **out) {
	size_t stride, row = (size_t)width * (channel == heif_channel_interleaved ? 4 : 1);
	const uint8_t *plane = heif_image_get_plane_readonly2(image, channel, &stride);
	if (!plane || heif_image_get_width(image, channel) < width || heif_image_get_height(image, channel) < height ||
	    heif_image_get_bits_per_pixel_range(image, channel) != 8)
		return false;
	for (int y = 0; y < height; y++, *out += (row + 15) & ~15)
		memcpy(*out, plane + y * stride, row);
	return true;
}

// decode describes the primary image of a file and, unless size_only is set, writes its pixels. It returns 0 on failure.
[[clang::export_name("decode")]] int decode(const uint8_t *file, int size, int size_only, int *width, int *height,
		enum heif_colorspace *colours, enum heif_chroma *chroma, int *premultiplied, uint8_t *pixels) {
	heif_context *context = heif_context_alloc();
	heif_image_handle *primary;
	if (heif_context_read_from_memory_without_copy(context, file, size, nullptr).code ||
	    heif_context_get_primary_image_handle(context, &primary).code ||
	    heif_image_handle_get_preferred_decoding_colorspace(primary, colours, chroma).code)
		return 0;
	int w = *width = heif_image_handle_get_width(primary), h = *height = heif_image_handle_get_height(primary);
	*premultiplied = heif_image_handle_is_premultiplied_alpha(primary);
	if (*chroma == heif_chroma_undefined || (*colours != heif_colorspace_YCbCr && *colours != heif_colorspace_monochrome))
		*colours = heif_colorspace_RGB, *chroma = heif_chroma_interleaved_RGBA;
	if (size_only)
		return 1;

	heif_decoding_options *options = heif_decoding_options_alloc();
	options->convert_hdr_to_8bit = 1;
	options->strict_decoding = 1; // otherwise, a damaged tile silently becomes blank
	// Only tiled images are converted to the full range of brightness, as in libheif 1.18, so that OCR results stay the same.
	uint32_t type = heif_item_get_item_type(context, heif_image_handle_get_item_id(primary));
	options->output_image_nclx_profile_passthrough = type != heif_fourcc('g', 'r', 'i', 'd');
	options->num_codec_threads = -1; // libde265 starts no thread; 0 would start one
	heif_image *image;
	if (heif_decode_image(primary, &image, *colours, *chroma, options).code)
		return 0;
	if (*colours != heif_colorspace_YCbCr)
		return copy_plane(image, *colours == heif_colorspace_RGB ? heif_channel_interleaved : heif_channel_Y, w, h, &pixels);
	int chroma_w = *chroma == heif_chroma_444 ? w : (w + 1) / 2, chroma_h = *chroma == heif_chroma_420 ? (h + 1) / 2 : h;
	return copy_plane(image, heif_channel_Y, w, h, &pixels) && copy_plane(image, heif_channel_Cb, chroma_w, chroma_h, &pixels) &&
	       copy_plane(image, heif_channel_Cr, chroma_w, chroma_h, &pixels);
}

// A C++ exception, such as for a lack of memory, ends the instance.
void *__cxa_allocate_exception(size_t) { __builtin_trap(); }
void __cxa_throw(void *, void *, void *) { __builtin_trap(); }
