using Praetor.Foundation.Text;
using Praetor.Templates.Library;
using Praetor.Templates.Library.Formats;
using Praetor.Templates.Library.Sprig;
using Praetor.Templates.Library.Times;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Templates.Tests.Library;

/// <summary>
/// These functions read what the writers of keys choose. Damaged text may fail a template, but only with its own
/// exception.
/// </summary>
public sealed class LibraryFuzzTests
{
    [Theory]
    [FuzzTarget(typeof(Base32))]
    [FuzzTarget(typeof(YamlReader))]
    [FuzzTarget(typeof(SemanticVersion))]
    [FuzzTarget(typeof(TimeReader))]
    [FuzzTarget(typeof(JsonValues))]
    [InlineData("{{$v := parseJSON .}}{{toJSON $v}}{{toTOML $v}}", """{"a":[1.5e3,null],"b":{"\ud83d\ude00":true}}""")]
    [InlineData("{{parseYAML . | toYAML}}", "a: &x {b: !!int 1}\n<<: *x\nc:\n- |\n  d\n- \"\\x41\"")]
    [InlineData("{{toYAML .}}{{sprig_b32dec .}}{{sprig_urlParse . | sprig_urlJoin}}", "http://u:p@[::1]:80/a%20b?c#d")]
    [InlineData("""{{sprig_semverCompare . "1.2.3-a.1"}}""", ">=1.2.3-a.0, <2.x || 1 - 3")]
    [InlineData(
        """{{sprig_mustToDate "Jan _2 2006 3:04:05.000PM MST -07:00" .}}""",
        "Feb  3 2024 1:02:03.456PM CET +01:00"
    )]
    [InlineData("{{(sprig_semver .).IncPatch}}", "v1.2.3-a.1+b")]
    public void Damaged_text_fails_only_with_the_exception_of_templates(string text, string good)
    {
        var template = Template.Parse(text, SampleLibrary.Functions());
        DecoderFuzz.Run<TemplateException>(
            [GoString.ToBytes(good)],
            bytes => template.Execute(GoString.FromBytes(bytes), TestContext.Current.CancellationToken),
            bytesAllowed: 4 * 1024 * 1024
        );
    }

    [Fact]
    [FuzzTarget(typeof(PrivateKey))]
    public void Damaged_key_fails_only_with_the_exception_of_templates()
    {
        DecoderFuzz.Run<TemplateException>(
            [GoString.ToBytes(SampleLibrary.Render("""{{sprig_genPrivateKey "ed25519"}}"""))],
            static bytes => PrivateKey.Read(GoString.FromBytes(bytes)).Dispose(),
            bytesAllowed: 4 * 1024 * 1024
        );
    }
}
