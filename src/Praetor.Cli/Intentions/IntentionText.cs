using Praetor.Model.Mesh;

namespace Praetor.Cli.Intentions;

/// <summary>How the commands show an intention.</summary>
internal static class IntentionText
{
    /// <summary>One line: <c>web => db (allow)</c>, or <c>web => db (2 permissions)</c>.</summary>
    public static string Of(Intention intention)
    {
        var decision = intention.Permissions?.Count switch
        {
            null or 0 => intention.Action,
            1 => "1 permission",
            var count => $"{count} permissions",
        };
        return $"{SourceOf(intention)} => {DestinationOf(intention)} ({decision})";
    }

    /// <summary>
    /// Formats the source in the syntax of the commands. A source in a peer gets a prefix, so that it is not mistaken
    /// for the local service of that name.
    /// </summary>
    public static string SourceOf(Intention intention) =>
        (intention.SourcePeer.Length > 0 ? $"peer:{intention.SourcePeer}/" : "")
        + (intention.SourceSamenessGroup.Length > 0 ? $"sameness-group:{intention.SourceSamenessGroup}/" : "")
        + NameOf(intention.SourceNS, intention.SourceName);

    public static string DestinationOf(Intention intention) =>
        NameOf(intention.DestinationNS, intention.DestinationName);

    private static string NameOf(string space, string name) =>
        space is "" or Intention.DefaultNamespace ? name : $"{space}/{name}";
}
