namespace Praetor.Model.Sessions;

/// <summary>The operations on a session.</summary>
public static class SessionOp
{
    public const string Create = "create";

    public const string Destroy = "destroy";
}

/// <summary>What happens to a session's locks when it is invalidated.</summary>
public static class SessionBehavior
{
    /// <summary>The locks are released, and the keys stay.</summary>
    public const string Release = "release";

    /// <summary>The keys are deleted.</summary>
    public const string Delete = "delete";
}
