import org.verapdf.gf.foundry.VeraGreenfieldFoundryProvider;
import org.verapdf.pdfa.Foundries;
import org.verapdf.pdfa.flavours.PDFAFlavour;

/** Validates files as PDF/A-2b. It prints "PASS file", or "FAIL file" and the rules that the file breaks. */
void main(String[] files) {
    VeraGreenfieldFoundryProvider.initialise();
    var foundry = Foundries.defaultInstance();
    for (String file : files) {
        try (var parser = foundry.createParser(new File(file), PDFAFlavour.PDFA_2_B)) {
            var result = foundry.createValidator(PDFAFlavour.PDFA_2_B, false).validate(parser);
            IO.println((result.isCompliant() ? "PASS " : "FAIL ") + file);
            result.getTestAssertions().stream().map(a -> "  " + a.getMessage()).distinct().forEach(IO::println);
        } catch (Exception e) {
            IO.println("FAIL " + file + "\n  " + e);
        }
    }
}
