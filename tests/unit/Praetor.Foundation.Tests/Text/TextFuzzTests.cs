using Praetor.Foundation.Filters;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Foundation.Tests.Text;

/// <summary>Texts that clients and operators write, broken: each is read or rejected.</summary>
public sealed class TextFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(GoDuration))]
    public void Decoder_survives_broken_durations() =>
        DecoderFuzz.RunTexts(
            ["1h30m0.5s", "-1.5µs", "200ms", "9223372036854775807ns", ".5h"],
            static text => GoDuration.TryParse(text, out _, out var error) == (error.Length == 0) && error.Length == 0
        );

    [Fact]
    [FuzzTarget(typeof(GoTime))]
    public void Decoder_survives_broken_times() =>
        DecoderFuzz.RunTexts(
            ["2006-01-02T15:04:05Z", "2006-01-02T15:04:05.999999999+07:00", "0001-01-01T00:00:00Z"],
            static text => GoTime.TryParse(text, out _)
        );

    [Fact]
    [FuzzTarget(typeof(GoPattern))]
    [FuzzTarget(typeof(Re2Syntax))]
    [FuzzTarget(typeof(Re2Count))]
    public void Decoder_survives_broken_expressions() =>
        DecoderFuzz.RunTexts(
            [
                @"^web-(\d{2,3}|[a-z]+?)*$",
                @"(?i:a|b)\bfoo\.\x{10FFFF}[[:alpha:]\W]",
                @"(?P<name>x{0,20}){5}",
                @"\Q.*\E\pL",
            ],
            static text => GoPattern.TryRead(text, out var pattern, out _) && pattern.IsMatch(text) | true,
            // A repetition is written out, up to its own bound.
            bytesAllowed: 256 * 1024 * 1024
        );

    [Fact]
    [FuzzTarget(typeof(FilterSyntax))]
    public void Decoder_survives_broken_filters() =>
        DecoderFuzz.RunTexts(
            [
                """Service.Tags contains "a" and not (Node == `b` or Meta["c d"] != "\x41\n")""",
                "\"x\" in Service.Tags or Checks.Output matches \"a.*\"",
                "Service.Port == 8080 and Meta is not empty",
            ],
            static text => FilterSyntax.Read(text).Expression is not null
        );
}
