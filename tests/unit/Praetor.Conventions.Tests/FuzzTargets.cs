using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// A type with a method <c>Read</c>, <c>Decode</c> or <c>Parse</c> (also <c>TryRead</c>, <c>ReadAsync</c>) that takes
/// bytes, a stream or a text is a decoder, and has a test that feeds it broken input, marked
/// <c>[FuzzTarget(typeof(TYPE))]</c>.
/// </summary>
public sealed partial class FuzzTargets
{
    private const string KeptDirectory = "tests/support/Praetor.TestKit/Fuzzing/Kept";

    [Fact]
    public void Every_decoder_is_fuzzed()
    {
        var fuzzed = Repository
            .Files("tests", ".cs")
            .SelectMany(static file => Target().Matches(file.Text))
            .Select(static target => target.Groups[1].Value)
            .ToHashSet(StringComparer.Ordinal);
        var decoders = Repository
            .Files("src", ".cs")
            .SelectMany(static file =>
                Decoder().Matches(file.Text).Select(found => (file.Path, Type: FindType(file.Text, found)))
            )
            .Distinct()
            .ToList();

        Assert.True(decoders.Count > 30, "The pattern finds no decoders any more.");
        Assert.Empty(
            decoders
                .Where(decoder => !fuzzed.Contains(decoder.Type))
                .Select(decoder => $"{decoder.Path}: {decoder.Type} reads foreign input; write a test with DecoderFuzz")
        );
    }

    /// <summary>
    /// DecoderFuzz finds kept messages by the name of the test, so it would not try those of a test that was renamed.
    /// </summary>
    [Fact]
    public void Every_file_of_saved_inputs_is_named_after_a_fuzz_test()
    {
        var expected = Repository
            .Files("tests", ".cs")
            .SelectMany(static file => FuzzTest().Matches(file.Text))
            .Select(static test => $"{KeptDirectory}/{test.Groups[1].Value}.txt");
        var kept = Repository.Files(KeptDirectory, "").Select(static file => file.Path).ToList();

        Assert.NotEmpty(kept);
        Assert.Empty(kept.Except(expected, StringComparer.Ordinal));
    }

    /// <summary>The nearest type above the method that is indented less.</summary>
    private static string FindType(string text, Match method) =>
        TypeName()
            .Matches(text)
            .Last(type => type.Index < method.Index && type.Groups[1].Length < method.Groups[1].Length)
            .Groups[2]
            .Value;

    [GeneratedRegex(@"FuzzTarget\(typeof\((\w+)")]
    private static partial Regex Target();

    [GeneratedRegex(
        @"^    \[FuzzTarget\(.*\n(?:    \[.*\n)*    public (?:async )?(?:void|Task) (\w+)\(",
        RegexOptions.Multiline
    )]
    private static partial Regex FuzzTest();

    [GeneratedRegex(
        @"^( +)(?:public|internal) (?!override)[^=;(]*[ .](?:Try)?(?:Read|Decode|Parse)(?:Async)?(?:<\w+>)?\(\s*(?:(?:ReadOnlySpan<byte>|ReadOnlyMemory<byte>|byte\[\]|Stream) \w+|string text)\b",
        RegexOptions.Multiline
    )]
    private static partial Regex Decoder();

    [GeneratedRegex(
        @"^( *)(?:[a-z]+ )*(?:class|record struct|ref struct|record|struct|interface) (\w+)",
        RegexOptions.Multiline
    )]
    private static partial Regex TypeName();
}
