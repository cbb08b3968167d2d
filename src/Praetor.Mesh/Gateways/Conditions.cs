using Praetor.Model.ConfigEntries.Gateways;

namespace Praetor.Mesh.Gateways;

/// <summary>
/// Creates status conditions for gateways and routes. A new condition refers to the config entry itself, and has no
/// timestamp.
/// </summary>
internal static class Conditions
{
    public const string Accepted = "Accepted";
    public const string Bound = "Bound";
    public const string Conflicted = "Conflicted";
    public const string ResolvedRefs = "ResolvedRefs";

    public static EntryCondition True(string type, (string Reason, string Message) cause) =>
        new()
        {
            Type = type,
            Status = "True",
            Reason = cause.Reason,
            Message = cause.Message,
            Resource = EntryReference.Empty,
        };

    public static EntryCondition False(string type, (string Reason, string Message) cause) =>
        True(type, cause) with
        {
            Status = "False",
        };
}
