using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.PreparedQueries;

namespace Praetor.State.Tables;

/// <summary>The table of prepared queries.</summary>
internal static partial class Schema
{
    /// <summary>Prepared queries by name, for those that have one.</summary>
    public static readonly TableIndex<PreparedQuery> PreparedQueriesByName = new(
        StoreTree.PreparedQueriesByName,
        isUnique: true,
        static (query, ref keys) =>
        {
            if (query.Name.Length > 0)
            {
                keys.Add(query.Name);
            }
        }
    );

    /// <summary>Templates by the name prefix that they match, which may be empty.</summary>
    public static readonly TableIndex<PreparedQuery> QueryTemplates = new(
        StoreTree.QueryTemplates,
        isUnique: true,
        static (query, ref keys) =>
        {
            if (query.Template.Type.Length > 0)
            {
                keys.Add(NamePrefix(query.Name));
            }
        }
    );

    /// <summary>Prepared queries by the session that they are bound to.</summary>
    public static readonly TableIndex<PreparedQuery> PreparedQueriesBySession = new(
        StoreTree.PreparedQueriesBySession,
        isUnique: false,
        static (query, ref keys) =>
        {
            if (query.Session.Length > 0)
            {
                keys.Add(query.Session);
            }
        }
    );

    /// <summary>Prepared queries by ID.</summary>
    public static readonly Table<PreparedQuery> PreparedQueries = new(
        StoreTree.PreparedQueries,
        static query => Keys.Create(query.ID),
        PreparedQueriesByName,
        QueryTemplates,
        PreparedQueriesBySession
    );

    /// <summary>Encodes a name without a terminator, so that it is a prefix of longer names.</summary>
    public static byte[] NamePrefix(string name) => Encoding.UTF8.GetBytes(NameCase.Lower(name));
}
