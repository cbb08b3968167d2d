using Praetor.Model.Machines;

namespace Praetor.Model.Rotation;

/// <summary>
/// The gossip tag of an agent from <c>init</c> or <c>join</c> that is in a rotation of the servers' CA. It guards against
/// accidents only, because every holder of the gossip key can forge it.
/// </summary>
public static class TrustedCAsTag
{
    public const string Name = "trusted_cas";

    // All tags of a member must fit into 512 bytes.
    private const int FingerprintLength = 16;

    /// <summary>Returns the fingerprints of the old and the new CA, or null for any other number of CAs.</summary>
    public static string? Format(IReadOnlyList<string> pems) =>
        pems.Count == 2 ? string.Join(',', pems.Select(ComputeFingerprint)) : null;

    public static string ComputeFingerprint(string pem) => JoinToken.ComputePin(pem)[..FingerprintLength];
}
