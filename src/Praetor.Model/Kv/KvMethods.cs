using Praetor.Model.Rpc;

namespace Praetor.Model.Kv;

/// <summary>The methods of the key/value store: <c>KVS.*</c>.</summary>
public static class KvMethods
{
    internal static readonly MethodFamily Family = new();

    /// <summary>Changes the KV store. The reply is false if the operation's condition failed.</summary>
    public static readonly RpcMethod<KvsRequest, bool> Apply = Family.Add<KvsRequest, bool>(
        "KVS.Apply",
        MethodTraits.Write,
        WireCodecs.Flag
    );

    public static readonly RpcMethod<KeyRequest, IndexedDirEntries> Get = Family.Add<KeyRequest, IndexedDirEntries>(
        "KVS.Get",
        MethodTraits.SharedRead
    );

    /// <summary>All keys with a prefix, with their values.</summary>
    public static readonly RpcMethod<KeyRequest, IndexedDirEntries> List = Family.Add<KeyRequest, IndexedDirEntries>(
        "KVS.List",
        MethodTraits.SharedRead
    );

    /// <summary>The names of all keys with a prefix.</summary>
    public static readonly RpcMethod<KeyListRequest, IndexedKeyList> ListKeys = Family.Add<
        KeyListRequest,
        IndexedKeyList
    >("KVS.ListKeys", MethodTraits.SharedRead);

    /// <summary>The keys that match a search, without their values. Consul lacks this method.</summary>
    public static readonly RpcMethod<KeySearchRequest, IndexedDirEntries> Search = Family.Add<
        KeySearchRequest,
        IndexedDirEntries
    >("Praetor.SearchKeys", MethodTraits.Read);
}
