using Praetor.Foundation.Hcl;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Foundation.Tests.Hcl;

public sealed class TreeFuzzTests
{
    private static readonly string[] Corpus =
    [
        "service \"web\" { port = 8080 tags = [\"a\", \"b\"] check { args = [\"/bin/x\", \"-y\"] interval = \"10s\" } }",
        "a = <<-EOF\n  text ${b}\n  EOF\n/* c */ d = 0x1f // e\nf = -1.5e3 g { \"h\" \"i\" { j = true } }",
        "{\"a\": [1, -2.5e+3, \"\\u00e9\\n\", null, true, {\"b\": {}}], \"c\": {\"d\": false}}",
        "key \"\" { policy = \"read\" }\nnode_prefix \"\\x41\\101\" { policy = \"write\" }",
    ];

    [Fact]
    [FuzzTarget(typeof(HclTree))]
    [FuzzTarget(typeof(JsonTree))]
    public void Decoder_survives_broken_configuration() =>
        DecoderFuzz.RunTexts(
            Corpus,
            static text =>
            {
                var isRead = HclTree.TryRead(text, out var node, out var error);
                Assert.Equal(isRead, error.Length == 0);
                Assert.NotNull(TreeText.Format(node));
                JsonTree.TryRead(text, out _, out _);
                return isRead;
            }
        );
}
