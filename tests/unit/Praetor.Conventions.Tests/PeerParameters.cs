using System.Text.RegularExpressions;
using Xunit;

namespace Praetor.Conventions.Tests;

/// <summary>
/// The name of a peer is a string, like the names beside it. These rules make the compiler reject a call that forgets
/// the peer, and give the peer one position. A call that means the local cluster passes <c>peer: ""</c>.
/// </summary>
public sealed partial class PeerParameters
{
    [Fact]
    public void Peer_parameter_has_no_default() => Assert.Empty(Find(PeerWithDefault()));

    [Fact]
    public void Peer_is_the_last_string_parameter() => Assert.Empty(Find(StringAfterPeer()));

    private static IEnumerable<string> Find(Regex violation) =>
        from file in Repository.Files("src", ".cs")
        from Match found in violation.Matches(file.Text)
        select $"{Path.GetFileName(file.Path)}: {found.Value}";

    [GeneratedRegex(@"\bstring\?? peer(Name)? = [^;,()]+[,)]")]
    private static partial Regex PeerWithDefault();

    // The parameters of a log method are exempt, because they follow the order of its message.
    [GeneratedRegex(@"\bstring\?? peer(Name)?,(?<!\bLog\w+\([^()]*)[^()]*\bstring\?? \w+")]
    private static partial Regex StringAfterPeer();
}
