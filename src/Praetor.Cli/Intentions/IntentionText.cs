using Praetor.Model.Mesh;

namespace Praetor.Cli.Intentions;

/// <summary>How the commands show an intention.</summary>
internal static class IntentionText
{
    /// <summary>One line: <c>web => db (allow)</c>, or <c>web => db (2 permissions)</c>.</summary>
    public static string Format(Intention intention)
    {
        var decision = intention.Permissions?.Count switch
        {
            null or 0 => intention.Action,
            1 => "1 permission",
            var count => $"{count} permissions",
        };
        return $"{FormatSource(intention)} => {FormatDestination(intention)} ({decision})";
    }

    /// <summary>
    /// Formats the source in the syntax of the commands. A source in a peer gets a prefix, so that it is not mistaken
    /// for the local service of that name.
    /// </summary>
    public static string FormatSource(Intention intention) =>
        (intention.SourcePeer.Length > 0 ? $"peer:{intention.SourcePeer}/" : "")
        + (intention.SourceSamenessGroup.Length > 0 ? $"sameness-group:{intention.SourceSamenessGroup}/" : "")
        + FormatName(intention.SourceNS, intention.SourceName);

    public static string FormatDestination(Intention intention) =>
        FormatName(intention.DestinationNS, intention.DestinationName);

    private static string FormatName(string space, string name) =>
        space is "" or Intention.DefaultNamespace ? name : $"{space}/{name}";
}
