namespace Praetor.Server.Queries;

/// <summary>Why a blocking query returned. The names are values of the metric's tag <c>reason</c>.</summary>
internal enum QueryEnd
{
    /// <summary>The data that the query read has changed, and the index now exceeds the client's index.</summary>
    Changed,

    /// <summary>The client's wait time was over, or a lasting fault of this server has shortened it.</summary>
    TimedOut,

    /// <summary>This server is stopping.</summary>
    ServerStopping,

    /// <summary>The query failed when it ran again: the leadership was lost, or the token is no longer valid.</summary>
    Failed,
}
