using System.Text;
using Praetor.Xds.Graph;
using Xunit;

namespace Praetor.Xds.Tests.Graph;

public sealed class NodeStateTests
{
    /// <summary>Bug: the note about a service with a long name ended inside that name.</summary>
    [Theory]
    [InlineData("")]
    [InlineData("x")]
    public void Truncated_note_keeps_its_cause_and_splits_no_character(string padding)
    {
        var note = NodeState.Shorten(
            $"{padding}{string.Concat(Enumerable.Repeat("\U0001F600", 500))}{padding}: refused"
        );

        Assert.EndsWith(": refused", note, StringComparison.Ordinal);
        Assert.InRange(note.Length, 500, 515);
        Assert.DoesNotContain(Rune.ReplacementChar, note.EnumerateRunes());
    }
}
