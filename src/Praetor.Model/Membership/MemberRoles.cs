namespace Praetor.Model.Membership;

/// <summary>The values of a gossip member's <c>role</c> tag.</summary>
public static class MemberRoles
{
    public const string Server = "consul";
    public const string Client = "node";
}
