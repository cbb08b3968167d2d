using System.Security.Cryptography;
using System.Text;
using Praetor.Model.Services;
using Praetor.Registrator.Containers;

namespace Praetor.Registrator.Services;

/// <summary>
/// The service metadata entry that records which registrator registered the service, and for which container. It is the
/// only persistent state, so a registrator needs no disk.
/// </summary>
/// <param name="Container">The container's whole ID.</param>
/// <param name="CheckDigest">A hash of the check's definition, which the agent does not return.</param>
/// <param name="Owner">See <see cref="Machine.Owner"/>.</param>
internal sealed record ServiceMark(string Container, string CheckDigest, string Owner)
{
    public const string Key = "registrator";

    private const string NoCheck = "-";

    public bool HasCheck => CheckDigest != NoCheck;

    public static ServiceMark For(Container container, ServiceCheck? check, string owner) =>
        new(container.Id, check is null ? NoCheck : ComputeDigest(check.Definition.ToJsonString()), owner);

    /// <summary>Null if the service has no mark.</summary>
    public static ServiceMark? Find(AgentService service) =>
        service.Meta?.GetValueOrDefault(Key)?.Split(' ', 3) is [{ Length: > 0 } container, var digest, var owner]
        && container.All(char.IsAsciiHexDigitLower)
            ? new ServiceMark(container, digest, owner)
            : null;

    public override string ToString() => $"{Container} {CheckDigest} {Owner}";

    private static string ComputeDigest(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 8);
}
