using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Templates.Library;
using Praetor.Templates.Library.Sprig;
using Praetor.Templates.Values;
using Xunit;

namespace Praetor.Templates.Tests.Library;

/// <summary>What recordings cannot show: records, the given time and zone, certificates and bounds.</summary>
public sealed class LibraryTests
{
    private const string Cycle = """{{$v := sprig_dict}}{{$_ := sprig_set $v "self" $v}}""";
    private const string Doubled = """{{$v := sprig_list}}{{range 60}}{{$v = sprig_list $v $v}}{{end}}""";

    [Theory]
    [InlineData("toJSON", """{"ID":"a","Count":12,"Item":"short","Tags":null,"Next":null}""")]
    [InlineData("toYAML", "id: a\ncount: 12\nitem:\n  value: short\ntags: []\nnext: null")]
    [InlineData("toTOML", "ID = \"a\"\nCount = 12\n\n[Item]\n  Value = \"short\"")]
    [InlineData("spew_sprintf \"%+v\"", "<*>(0xc000000000){ID:a Count:12 Item:{Value:short} Tags:<nil> Next:<nil>}")]
    public void Record_is_written_with_the_names_of_its_fields(string function, string output)
    {
        var item = new GoType("Item", GoKind.Struct)
        {
            Fields = [new("Value", GoType.String)],
            JsonForm = static it => ((GoStruct)it).Values[0],
        };
        var next = new GoType("*Next", GoKind.Pointer);
        var type = new GoType("*Record", GoKind.Pointer)
        {
            Fields =
            [
                new("ID", GoType.String),
                new("Count", GoType.Any),
                new("Item", item),
                new("Tags", GoType.StringList),
                new("Next", next),
            ],
        };
        var record = new GoStruct(
            type,
            [
                "a",
                JsonValues.Parse("12"u8, keepsNumbers: true),
                new GoStruct(item, ["short"]),
                GoType.StringList.Zero,
                next.Zero,
            ]
        );

        Assert.Equal(output, SampleLibrary.Render($"{{{{{function} .}}}}", record));
    }

    [Theory]
    [InlineData("""{{sprig_toDate "2006-01-02" "2021-07-01"}}""", "2021-07-01 00:00:00 +0900 JST")]
    [InlineData("""{{(sprig_toDate "2006 MST" "2021 JST").UTC}}""", "2020-12-31 15:00:00 +0000 UTC")]
    [InlineData("""{{(sprig_toDate "2006 Z07" "2021 Z").Local}}""", "2021-01-01 09:00:00 +0900 JST")]
    [InlineData("""{{sprig_toDate "2006 MST" "2021 GMT+3"}}""", "2021-01-01 03:00:00 +0300 GMT+3")]
    [InlineData(
        """{{$t := sprig_toDate "2006-01-02" "2024-05-05"}}{{sprig_ago $t}} {{sprig_durationRound $t}}""",
        "40h8m9s 1d"
    )]
    public void Times_follow_the_given_clock_and_zone(string text, string output) =>
        Assert.Equal(
            output,
            SampleLibrary.Render(
                text,
                zone: TimeZoneInfo.CreateCustomTimeZone("Japan", TimeSpan.FromHours(9), "Japan", "JST")
            )
        );

    /// <summary>Bug: EST counted as UTC in October, because New York has daylight saving time half a year later too.</summary>
    [Fact]
    public void Abbreviation_of_the_other_season_has_its_offset() =>
        Assert.Equal(
            "2026-10-15 17:00:00 +0000 UTC",
            SampleLibrary.Render(
                """{{(sprig_toDate "2006-01-02 15:04 MST" "2026-10-15 12:00 EST").UTC}}""",
                zone: TimeZoneInfo.FindSystemTimeZoneById("America/New_York")
            )
        );

    [Theory]
    [InlineData("a\tb")]
    [InlineData("\n")]
    [InlineData("")]
    [InlineData(" it's\n\n")]
    public void String_survives_a_YAML_round_trip(string text) =>
        Assert.Equal(text, SampleLibrary.Render("{{sprig_list . 1 | toYAML | parseYAML | sprig_first}}", text));

    [Theory]
    [InlineData("ecdsa")]
    [InlineData("ed25519")]
    public void Signed_certificate_verifies_against_its_CA(string keyType)
    {
        var pems = SampleLibrary
            .Render(
                """
                {{$made := sprig_genCAWithKey "ca" 9 (sprig_genPrivateKey .)}}
                {{$ca := sprig_buildCustomCert (sprig_b64enc $made.Cert) (sprig_b64enc $made.Key)}}
                {{$leaf := sprig_genSignedCert "web" (sprig_list "10.0.0.1") (sprig_list "*.example.test") 2 $ca}}
                {{$ca.Cert}}|{{$leaf.Cert}}|{{$leaf.Key}}
                """,
                keyType
            )
            .Split('|');
        using var leaf = X509Certificate2.CreateFromPem(pems[1], pems[2]);
        var reader = new Org.BouncyCastle.X509.X509CertificateParser();
        using var ca = X509Certificate2.CreateFromPem(pems[0]);

        Assert.True(
            reader.ReadCertificate(leaf.RawData).IsSignatureValid(reader.ReadCertificate(ca.RawData).GetPublicKey())
        );
        Assert.True(leaf.MatchesHostname("a.example.test") && leaf.MatchesHostname("10.0.0.1"));
        Assert.Equal(("CN=ca", SampleLibrary.Now.AddDays(2)), (leaf.Issuer, new DateTimeOffset(leaf.NotAfter)));
    }

    [Theory]
    [InlineData("""{{sprig_repeat 9223372036854775807 "ab"}}""", "length")]
    [InlineData("""{{indent 2000000000 "a"}}""", "length")]
    [InlineData("""{{sprig_repeat 9000 "\n" | sprig_indent 9000}}""", "length")]
    [InlineData("""{{$s := sprig_repeat 9000 "a"}}{{replaceAll "a" $s $s}}""", "length")]
    [InlineData("""{{$s := sprig_repeat 9000 "a"}}{{regexReplaceAll "" $s $s}}""", "length")]
    [InlineData("{{sprig_until 9223372036854775807}}", "size")]
    [InlineData("{{sprig_seq -9223372036854775808 9223372036854775807}}", "size")]
    [InlineData(Doubled + "{{sprig_deepCopy $v}}", "size")]
    [InlineData(Cycle + "{{toJSON $v}}", "depth")]
    [InlineData("{{sprig_until 2000000 | sprig_toJson}}", "size")]
    [InlineData(Cycle + "{{toYAML $v}}", "depth")]
    [InlineData(Cycle + "{{toTOML $v}}", "depth")]
    [InlineData(Cycle + "{{spew_sdump $v}}", "depth")]
    [InlineData(Cycle + "{{mergeMap $v $v}}", "depth")]
    [InlineData(Cycle + """{{$w := sprig_dict}}{{$_ := sprig_set $w "self" $w}}{{sprig_deepEqual $v $w}}""", "depth")]
    [InlineData("""{{sprig_repeat 9000 "[" | parseYAML}}""", "depth")]
    [InlineData(
        """{{$y := "- &a0 x\n"}}{{range $i := 40}}{{$y = printf "%s- &a%d [*a%d, *a%[3]d]\n" $y (add 1 $i) $i}}{{end}}{{parseYAML $y}}""",
        "size"
    )]
    public void Function_stops_at_its_bound(string text, string bound) =>
        Assert.Contains(
            $"exceeded maximum {bound}",
            Assert.Throws<TemplateException>(() => SampleLibrary.Render(text)).Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Json_that_is_nested_too_deeply_fails_the_template() =>
        Assert.Throws<TemplateException>(() =>
            SampleLibrary.Render("""{{print (sprig_repeat 300 "[") (sprig_repeat 300 "]") | sprig_fromJson}}""")
        );

    [Fact]
    public void Certificate_with_a_negative_lifetime_has_expired()
    {
        using var certificate = X509Certificate2.CreateFromPem(
            SampleLibrary.Render("""{{(sprig_genCAWithKey "ca" -1 (sprig_genPrivateKey "ecdsa")).Cert}}""")
        );

        Assert.Equal(SampleLibrary.Now.AddDays(-1), new DateTimeOffset(certificate.NotAfter));
    }

    /// <summary>Bug: the empty map was replaced with the first source's map, which the second merge then changed.</summary>
    [Fact]
    public void Merge_into_an_empty_nested_map_does_not_change_a_source() =>
        Assert.Equal(
            "map[a:map[b:1]]",
            SampleLibrary.Render(
                """{{$site := sprig_fromJson `{"a":{"b":1}}`}}{{$_ := sprig_mergeOverwrite (sprig_fromJson `{"a":{}}`) $site (sprig_fromJson `{"a":{"c":2}}`)}}{{$site}}"""
            )
        );

    /// <summary>Bug: the renderer crashed.</summary>
    [Fact]
    public void Public_key_is_no_private_key()
    {
        using var key = ECDsa.Create();

        Assert.Throws<TemplateException>(() => PrivateKey.Read(key.ExportSubjectPublicKeyInfoPem()));
    }

    /// <summary>Bug: <c>parseJSON</c> rounded an ID of 64 bits.</summary>
    [Theory]
    [InlineData("parseJSON", "[9007199254740993,-9007199254740993,18446744073709551615]")]
    [InlineData("sprig_fromJson", "[9007199254740993]")]
    [InlineData("parseYAML", "[2592000,9007199254740993,18446744073709551615]")]
    public void Large_integer_keeps_its_digits(string function, string json)
    {
        var template = Template.Parse($"{{{{ {function} `{json}` }}}}", SampleLibrary.Functions());

        Assert.Equal(json.Replace(',', ' '), template.Execute(null, CancellationToken.None));
    }

    [Theory]
    [InlineData("""{{cancel | regexMatch "a+b"}}""")]
    [InlineData("""{{cancel | regexReplaceAll "a+b" ""}}""")]
    [InlineData("{{cancel | parseYAML}}")]
    [InlineData("{{cancel | sprig_list 1 2 | sprig_uniq}}")]
    public void Cancellation_stops_a_long_running_function(string text)
    {
        using var stop = new CancellationTokenSource();
        var functions = SampleLibrary
            .Functions()
            .Add(
                "cancel",
                () =>
                {
                    stop.Cancel();
                    return new string('a', 1_000_000);
                }
            );

        Assert.Throws<OperationCanceledException>(() => Template.Parse(text, functions).Execute(null, stop.Token));
    }
}
