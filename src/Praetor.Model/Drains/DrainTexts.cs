namespace Praetor.Model.Drains;

/// <summary>The texts by which the command line, the agents and the servers recognize a drain.</summary>
public static class DrainTexts
{
    /// <summary>Begins the reason of each maintenance mode that a drain has started.</summary>
    public const string ReasonPrefix = "drain:";

    /// <summary>Begins the error of a drain that the leader may admit later.</summary>
    public const string MustWait = "The drain must wait";

    /// <summary>Begins the error of a drain for which too few other instances are registered.</summary>
    public const string TooFew = "Each service must keep";

    public static bool IsDrain(string reason) => reason.StartsWith(ReasonPrefix, StringComparison.Ordinal);
}
