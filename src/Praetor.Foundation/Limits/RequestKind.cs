namespace Praetor.Foundation.Limits;

/// <summary>What a request does. The kind decides which slots the request uses, and how early it is shed.</summary>
public enum RequestKind
{
    /// <summary>
    /// A vital call that never waits for a slot: a session call, acquiring or releasing a lock, a check result, a token
    /// lookup or a status request.
    /// </summary>
    Exempt,

    /// <summary>A vital read that does not block: one KV entry, or a short list with a locked key.</summary>
    SmallRead,

    /// <summary>A blocking query on a locked key. It is vital, because a holder whose query fails steps down.</summary>
    LockQuery,

    /// <summary>Any other read that does not block.</summary>
    Read,

    /// <summary>Any other blocking query. It holds memory for minutes.</summary>
    BlockingQuery,

    /// <summary>A gRPC stream, such as that of a proxy.</summary>
    Stream,

    /// <summary>Work that finishes by itself: a write, a unary gRPC call, or a step of a TLS handshake.</summary>
    Brief,

    /// <summary>
    /// A write of at most <see cref="FairQueue.SmallWriteBytes"/> from a normal client. It needs a slot only to begin,
    /// because it then mostly waits for Raft. Queuing its continuations cost a tenth of the throughput.
    /// </summary>
    SmallWrite,

    /// <summary>Adds a service or a check to the agent's own memory.</summary>
    LocalRegistration,

    /// <summary>A connection or an RPC stream, whose requests are not known yet. It needs memory but no slot.</summary>
    Connection,
}

/// <summary>The properties of each <see cref="RequestKind"/>.</summary>
public static class RequestKinds
{
    extension(RequestKind kind)
    {
        /// <summary>Whether a program can lose its lock if the request fails.</summary>
        public bool IsVital => kind is RequestKind.Exempt or RequestKind.SmallRead or RequestKind.LockQuery;

        /// <summary>Whether it is a read that is not vital. Such reads share their slots.</summary>
        public bool IsOrdinaryRead => kind is RequestKind.Read or RequestKind.BlockingQuery;

        /// <summary>Closing a write to free memory would leave its client in doubt about the outcome.</summary>
        public bool MayBeClosed => kind.IsOrdinaryRead || kind == RequestKind.LockQuery;
    }
}
