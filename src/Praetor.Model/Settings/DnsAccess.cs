using Praetor.Foundation.Ids;

namespace Praetor.Model.Settings;

/// <summary>
/// The cluster's DNS token is an ordinary ACL token, which is recognised by its accessor. Only a caller with
/// <c>acl:write</c> can choose an accessor or change the token's policies. See docs/internals/machines.md.
/// </summary>
public static class DnsAccess
{
    public static string Accessor { get; } = UuidText.Derive("settings/dns");
}
