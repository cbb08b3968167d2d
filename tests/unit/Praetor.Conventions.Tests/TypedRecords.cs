using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// A field that is named by a text compiles when it is misspelt, and reads as zero. So only the model does that.
/// </summary>
public sealed partial class TypedRecords
{
    private const string Methods = @"(?:Has|Texts?|Number|Flag|Records?|Field|With|WithNil|WithEncoded)\(";

    [Fact]
    public void Only_the_model_reads_or_writes_a_stored_record_by_field_name()
    {
        var accesses = (
            from file in Repository.Files("src", ".cs")
            from Match access in AccessByName().Matches(file.Text)
            select $"{file.Path}:{file.Text.AsSpan(0, access.Index).Count('\n') + 1}"
        ).ToLookup(static place => place.StartsWith("src/Praetor.Model/", StringComparison.Ordinal));

        Assert.True(accesses[true].Any(), "The pattern finds no access in the model any more.");
        Assert.Empty(
            accesses[false]
                .Select(static place => $"{place}: use the typed record, by ConfigEntry.As or StoredRecord.Value")
        );
    }

    /// <summary>
    /// The type itself, the content of an entry except for its bytes and size, or a method that takes a name.
    /// </summary>
    [GeneratedRegex(
        @"\bEncodedRecord\b|[eE]ntry\??\.Content\b(?!\.Encoded|\.HeapBytes)|\bContent\s*\??\."
            + Methods
            + @"|\."
            + Methods
            + @"\s*""\w+""u8"
    )]
    private static partial Regex AccessByName();
}
