namespace Praetor.Model.Journal;

/// <summary>The kinds of objects that a journal event can describe.</summary>
public static class JournalKinds
{
    public const string Key = "key";
    public const string Node = "node";
    public const string Member = "member";
    public const string Service = "service";
    public const string Check = "check";
    public const string ConfigEntry = "config-entry";
    public const string Intention = "intention";
    public const string Token = "token";
    public const string Policy = "policy";
    public const string Role = "role";
    public const string AuthMethod = "auth-method";
    public const string BindingRule = "binding-rule";
    public const string Leader = "leader";
    public const string Snapshot = "snapshot";
    public const string Journal = "journal";
    public const string Setting = "setting";

    public static IReadOnlyList<string> All { get; } =
    [
        Key,
        Node,
        Member,
        Service,
        Check,
        ConfigEntry,
        Intention,
        Token,
        Policy,
        Role,
        AuthMethod,
        BindingRule,
        Leader,
        Snapshot,
        Journal,
        Setting,
    ];
}
