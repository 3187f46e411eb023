// clients/js/write_types generates this file from the OpenAPI document.
export type Json = null | boolean | number | string | Json[] | {[member: string]: Json};
export type paths = Record<string, never>;
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        Acceptance: {
            /** @enum {string} */
            status: "pending";
            id: components["schemas"]["Hash"];
            private?: components["schemas"]["PrivateCopies"];
            warning?: string;
        };
        AccessToken: {
            access_token: components["schemas"]["Token"];
            /** @enum {string} */
            token_type: "Bearer";
            /** @description Seconds. */
            expires_in: number;
            jti: string;
            name: string;
            scope: string;
            wallet: components["schemas"]["Thumbprint"];
        };
        /** @description The other members are the arguments. */
        Action: {
            action: string;
        } & {
            [key: string]: unknown;
        };
        ActionResult: {
            /** @enum {string} */
            status: "applied" | "refused";
            doubts?: components["schemas"]["Doubt"][];
            gas: number;
            changes: components["schemas"]["RecordChange"][];
            /** @description As in a failure. */
            code?: string;
            /** @description As in a failure. */
            values?: {
                [key: string]: string;
            };
            message?: string;
            rule?: string;
            name?: components["schemas"]["ErrorCode"];
        };
        /** @description The admins have appointed a manager. `nodes` have confirmed that for themselves. */
        Appointment: {
            number: number;
            manager: components["schemas"]["Thumbprint"];
            confirmed: boolean;
            nodes: components["schemas"]["Thumbprint"][];
            key?: components["schemas"]["Thumbprint"];
            /** @description The appointee has not taken office. The wallet with `key` can do so from this time on, or when the appointment is confirmed. */
            not_before?: number;
            cancelled?: boolean;
        };
        /** @description The numbers of attached files. */
        AttachmentStatus: {
            stored: number;
            /** @description Of the stored files. */
            bytes: number;
            /** @description Bytes. */
            quota: number;
            /** @description Uploads that no block names. */
            unclaimed: number;
            /** @description They are not at the place of the backups, and no other node has confirmed a copy within a day. */
            only_here: number;
            /** @description Stored only until the space is needed. */
            cached: number;
            /** @description To be kept, but not received. */
            missing: number;
            damaged: number;
            /** @description That are loaded now. */
            torrents: number;
        };
        Attention: {
            height: components["schemas"]["Height"];
            waiting: components["schemas"]["WaitingTransaction"][];
            refused: components["schemas"]["RefusedTransaction"][];
            other_results: components["schemas"]["OtherResult"][];
            changes: components["schemas"]["OpenChange"][];
            join_requests: components["schemas"]["JoinRequest"][];
            truncated: boolean;
        };
        /**
         * Format: binary
         * @description Bytes in the encoding of BEP 3.
         */
        Bencode: string;
        Block: {
            height: components["schemas"]["Height"];
            id: components["schemas"]["Hash"];
            /** @description The work hash. */
            hash: components["schemas"]["Hash"];
            prev_hash: components["schemas"]["Hash"];
            iat: components["schemas"]["Time"];
            miner: components["schemas"]["Thumbprint"];
            /** @description That of a full block. */
            difficulty: number;
            /** @description If so, `hash` must meet only a difficulty of 256. */
            follow_up: boolean;
            nonce: string;
            ledger_root: components["schemas"]["Hash"];
            state_root: components["schemas"]["Hash"];
            segment?: components["schemas"]["Hash"];
            token: components["schemas"]["Token"];
            entries: components["schemas"]["Entry"][];
        };
        BlockEvent: {
            height: components["schemas"]["Height"];
            id: components["schemas"]["Hash"];
            iat: components["schemas"]["Time"];
            transactions: number;
            collections: string[];
            /** @description The values of the parameter `changed` that match. */
            changed?: string[];
        };
        BlockFile: {
            name: string;
            id: components["schemas"]["Hash"];
            first: components["schemas"]["Height"];
            last: components["schemas"]["Height"];
        };
        BlockList: {
            height: components["schemas"]["Height"];
            blocks: components["schemas"]["BlockSummary"][];
        };
        BlockReference: {
            height: components["schemas"]["Height"];
            id: components["schemas"]["Hash"];
        };
        BlockSummary: {
            height: components["schemas"]["Height"];
            id: components["schemas"]["Hash"];
            hash: components["schemas"]["Hash"];
            iat: components["schemas"]["Time"];
            miner: components["schemas"]["Thumbprint"];
            entries: number;
            failed: number;
            follow_up: boolean;
            /** @description At most 4 distinct texts. */
            events: string[];
        };
        Branch: {
            height: components["schemas"]["Height"];
            id: components["schemas"]["Hash"];
            iat: components["schemas"]["Time"];
            /** @description A decimal number. */
            work: string;
            fork: components["schemas"]["BlockReference"];
            /** @description The number of its blocks after `fork`. */
            blocks: number;
        };
        /** @description It has either `secret` or `ticket`. */
        SecretToKeep: {
            secret?: string;
            ticket?: string;
            /** @description How long from now the node keeps it. */
            seconds: number;
        };
        SecretTicket: {
            ticket: string;
        };
        KeptSecret: {
            secret: string;
        };
        BrowserCode: {
            code: string;
        };
        BrowserPoll: {
            /** @description It is 0 before the first request. */
            number: number;
            /** @description They are present until the request has a result. */
            actions?: unknown[];
            /** @description It takes the place of `actions`. */
            certificate?: Record<string, unknown>;
            /** @description The answer of the command: `id` and possibly `warning` and `certificate`, or `refusal`. */
            result?: unknown;
            has_page: boolean;
        };
        BrowserPollRequest: {
            id: string;
            number?: number;
            result?: unknown;
        };
        BrowserSession: {
            id: string;
            code: string;
        };
        Chain: {
            head: components["schemas"]["Tip"];
            final: components["schemas"]["BlockReference"];
            justified: components["schemas"]["BlockReference"];
            conflict: boolean;
            branches: components["schemas"]["Branch"][];
        };
        Challenge: {
            nonce: string;
            /** @description Seconds. */
            expires_in: number;
        };
        /** @description What an admin should know before approving a change. Show the `message` of an unknown `code`. */
        ChangeWarning: {
            code: string;
            message: string;
            coded_message?: components["schemas"]["CodedText"];
            /** @description Clients must not offer an approval on this node. */
            forbids_approval: boolean;
            wallet?: components["schemas"]["Thumbprint"];
            wallets?: components["schemas"]["Thumbprint"][];
            from?: components["schemas"]["Time"];
        };
        /** @description A sentence, or a part of one, that a client can translate. Show the `text` of an unknown `code`. */
        CodedText: {
            /** @description Such as `action.new`. `sequence` joins its values with spaces, and `english` marks advice that has only a `text`. */
            code: string;
            /** @description In English, with the values. */
            text: string;
            /** @description In English, with `{}` for each value. With it, a client can show labels in place of names. */
            wording?: string;
            /** @description In the order of the English text. A string is the same in all languages. */
            values: (string | components["schemas"]["CodedText"])[];
        };
        /** @description `coded_NAME` has one item for each text of the member NAME. */
        CodedTexts: components["schemas"]["CodedText"][];
        Collection: {
            name: string;
            count: number;
            protocol: boolean;
            /** @description Its derived columns. One is private if an input is. */
            derived?: components["schemas"]["CollectionMember"][];
            members: components["schemas"]["CollectionMember"][];
        };
        CollectionList: {
            /** @description The block that the list shows. */
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            collections: components["schemas"]["Collection"][];
        };
        CollectionMember: {
            name: string;
            private: boolean;
        };
        Contract: {
            /** @description The hash of the source. */
            id: components["schemas"]["Hash"];
            /** @description It is absent for a single function. */
            name?: string;
            description?: string;
        };
        ContractEvent: {
            action: number;
            text: string;
            data: unknown;
        };
        ContractList: {
            contracts: components["schemas"]["RegisteredContract"][];
        };
        /** @description What `contract.register` or `contract.retire` would do. */
        ContractReview: {
            /** @description Its index in the change. */
            action: number;
            name: string;
            coded_sentences?: components["schemas"]["CodedTexts"];
            sentences: string[];
            version?: number;
            source_id?: components["schemas"]["Hash"];
            /** @description The key of the source in the collection `epochs`. A contract in parts has none. */
            source_key?: string;
            /** @description The keys of the records in `epochs` whose `source`, or `part.source`, together give the source. */
            source_keys?: string[];
            /** @description The lines of actions, functions and constants that differ from the registered version, without comments. A new line begins with `+`, a removed one with `-`, and any other with a space. */
            changed_code?: string[];
            /** @description `changed_code` is incomplete, because it has reached 32 KiB. */
            more_changed_code?: boolean;
            /** @description The source gives exactly this contract. */
            verified?: boolean;
        };
        /** @description Pass this as `after` to get the next page. Do not interpret it. */
        Cursor: string;
        DeclinedRequests: {
            declined: number;
        };
        DesignCells: {
            /** @description A name such as `born` decides the century of a short year. */
            member: string;
            /** @description Of a plain value. */
            schema: Record<string, unknown>;
            cells: string[];
            date_order?: string;
            decimal_mark?: string;
            /** @description Also find the pattern of the cells, and report those that occur twice. */
            series?: boolean;
        };
        DesignCheckedCells: {
            questions: components["schemas"]["ImportQuestion"][];
            /** @description It is empty while there is a question. */
            remarks: {
                /** @description Of the cell. */
                index: number;
                /** @description Otherwise it is a warning. */
                fault: boolean;
                remark: components["schemas"]["ImportRemark"];
            }[];
            series?: components["schemas"]["DesignSeries"];
        };
        /** @description More than half of the cells have this pattern. */
        DesignSeries: {
            /** @description As for a running number. It is empty for integers. */
            pattern: string;
            next: string;
            /** @description The fixed part of the pattern looks like a date, as in INV26-0020. */
            looks_dated?: boolean;
            /** @description How many cells do not have the pattern. */
            others: number;
        };
        DesignValuesRequest: {
            /** @description The table whose records are the input. */
            collection: string;
            language?: string;
            /** @description By default, the day of the contract. */
            today?: string;
            keys?: string[];
            formulas: components["schemas"]["DesignGivenFormula"][];
            /** @description That many of the first formulas change the record itself. */
            edits?: number;
            /** @description The tables that get rows. */
            adds_to?: string[];
        };
        /** @description It has either `text` or `source`. */
        DesignGivenFormula: {
            /** @description As in a spreadsheet, with labels. An empty one gives no value. */
            text?: string;
            /** @description As an earlier answer had it. The node follows renamed and converted columns. */
            source?: string;
            collection: string;
            /** @description The column of `collection` that it fills. */
            column: string;
        };
        DesignValues: {
            formulas: components["schemas"]["DesignCheckedFormula"][];
            /** @description Those that exist. There are none if a formula is refused. */
            records: components["schemas"]["DesignRecordValues"][];
        };
        /** @description It has either `refusal`, or `source`, `text` and `private`. */
        DesignCheckedFormula: {
            source?: string;
            text?: string;
            private?: boolean;
            exposures?: components["schemas"]["DesignExposure"][];
            refusal?: components["schemas"]["ImportRemark"];
        };
        /** @description A private input of a formula, and those who could read the result although they may not read that input. */
        DesignExposure: {
            collection: string;
            column: string;
            roles: string[];
            /** @description They show the result to anybody once they are published. */
            views: string[];
            /** @description The tables whose certificates show it. */
            certificates: string[];
            /** @description The input is only for its owner, but other organisations read the result. */
            organisations: boolean;
        };
        DesignRecordValues: {
            key: string;
            /** @description The revision from which the values are computed. */
            revision: number;
            values: components["schemas"]["DesignValue"][];
            /** @description The derived columns that the `edits` change, without those that search a table of `adds_to`. */
            derived?: {
                [key: string]: components["schemas"]["DesignDerivedChange"];
            };
        };
        DesignDerivedChange: {
            before: components["schemas"]["DesignValue"];
            after: components["schemas"]["DesignValue"];
        };
        /** @description It has one member. */
        DesignValue: {
            /** @description Null is no value. */
            value?: unknown;
            /** @description Why there is no result, as for a derived column. */
            cause?: string;
        };
        DesignChoices: {
            /** @description The contract gets its name from it. */
            title?: string;
            /** @description A contract of the register to which the sheets are added. Its roles, history and reasons are then the defaults. */
            add_to?: string;
            /** @description It may write. The default is clerk. */
            role?: string;
            /** @description Whether earlier private values and files stay. The default is true, unless `add_to` names a register that has declined it. */
            history?: boolean;
            /** @description How long they stay. The default, 0, means until they are erased. */
            history_years?: number;
            /** @description With a history, it may erase private values. The default is admin. */
            erase_role?: string;
            /** @description Whether each correction, deletion and erasure needs a reason. */
            reasons?: boolean;
            sign?: components["schemas"]["DesignSignOff"];
            /** @description Whether private columns can get choices, and drop-downs a table. The caller must let the user confirm all `choices`, because they become public. */
            drop_downs?: boolean;
            /** @description Whether the user sees a picture of each sheet. Rows after the end of a table then stay records if they fit its columns. */
            pictures?: boolean;
            /** @description The label of the column that `headings` become. */
            heading_label?: string;
            /** @description Whether only a dense series, such as INV-1001 to INV-1160, becomes a key without a question. New records then continue it. By default, the headers suggest the keys. */
            keys_by_values?: boolean;
            /** @description The label of a running number. */
            number_label?: string;
            /** @description The minutes east of UTC at which the day of the contract begins. */
            utc_offset?: number;
            /** @description That of the user, such as `Europe/Berlin`. A new contract gets it if it is the known zone of a place. */
            time_zone?: string;
            encoding?: string;
            sheets?: components["schemas"]["DesignSheetChoices"][];
        };
        DesignColumn: {
            header: string;
            examples: string[];
            blanks: number;
            /** @description The first row with a blank cell, or 0. */
            blank_row: number;
            decimals: number;
            decimals_min: number;
            decimals_max: number;
            doubt?: components["schemas"]["ImportNote"];
            formula?: components["schemas"]["ImportRemark"];
            choices?: string[];
            /** @description What becomes of its odd cells. */
            notes?: components["schemas"]["ImportNote"][];
            /** @description The type that it would have got without a few of its cells, or empty. */
            missed_type: string;
            member: string;
            label: string;
            type: string;
            types: components["schemas"]["DesignType"][];
            key: boolean;
            optional: boolean;
            public: boolean;
            left_out: boolean;
        };
        DesignColumnChoices: {
            /** @description From 0. */
            index?: number;
            label?: string;
            /** @description One of the column's `types`. Another one is ignored. */
            type?: string;
            /** @description The nearest number from `decimals_min` to `decimals_max` is taken. */
            decimals?: number;
            key?: boolean;
            optional?: boolean;
            public?: boolean;
            left_out?: boolean;
        };
        /** @description It has either `errors` or `draft`. */
        DesignCompiled: {
            /** @description After the edits. */
            source: string;
            coded_warnings?: components["schemas"]["CodedTexts"];
            /** @description They do not prevent the registration. */
            warnings?: string[];
            coded_corrections?: components["schemas"]["CodedTexts"];
            /** @description What the node has changed besides the edits, because the compiler no longer accepts it. */
            corrections?: string[];
            errors?: components["schemas"]["DesignError"][];
            /** @description By COLLECTION.COLUMN, as the edit `compute` takes them. It lacks a stored formula that this notation cannot express. */
            formulas?: {
                [key: string]: {
                    text: string;
                    decimals?: number;
                };
            };
            draft?: components["schemas"]["DesignDraft"];
        };
        /** @description It compares a public member with `values`, with `variable`, or in a check with the member `other`. */
        DesignCondition: {
            member?: string;
            /** @enum {string} */
            op?: "eq" | "ne" | "lt" | "le" | "gt" | "ge" | "in" | "empty" | "not_empty";
            /** @description Only `in` takes several. */
            values?: string[];
            /** @enum {string} */
            variable?: "today" | "now" | "caller" | "organisation";
            /** @description After today. */
            days?: number;
            other?: string;
        };
        DesignDraft: {
            /** @description The payload of the contract token, without `iat` and the ids of the functions. */
            contract: {
                name: string;
                version: number;
                source: components["schemas"]["Hash"];
            } & {
                [key: string]: unknown;
            };
            /** @description The payloads of the function tokens, without `iat`. It is empty if the draft has `uploads`. */
            functions: Record<string, unknown>[];
            /** @description With `signer`: the actions that must come before its registration. `contract` is then the whole payload without `iat`. */
            uploads?: components["schemas"]["Action"][];
            register?: components["schemas"]["Register"];
            coded_sentences?: components["schemas"]["CodedTexts"];
            /** @description All differences from the registered version. */
            sentences: string[];
            /** @description Actions that the change needs after `contract.register`, so that its roles for any owner need approval. */
            guards?: components["schemas"]["Action"][];
            coded_takeovers?: components["schemas"]["CodedTexts"];
            takeovers: string[];
            coded_new_readers?: components["schemas"]["CodedTexts"];
            new_readers: string[];
            coded_obstacles?: components["schemas"]["CodedTexts"];
            /** @description Why it must not be proposed. */
            obstacles: string[];
        };
        DesignEdit: {
            /**
             * @description `correct` makes only the corrections that each edit includes. HTTP.md describes the others.
             * @enum {string}
             */
            verb: "rename" | "add" | "remove" | "correct" | "add_choice" | "compute" | "convert" | "add_check" | "remove_check" | "add_sign_off" | "set_certificate" | "add_view" | "publish_view" | "add_form" | "change_form" | "remove_form" | "remove_view" | "add_collection" | "rename_choice" | "retire_choice" | "set_length" | "give_right" | "take_right" | "set_step" | "remove_step" | "set_first_state" | "require" | "make_optional" | "colour_choice" | "close_collection" | "close_contract" | "remove_collection" | "set_time_zone" | "set_group" | "rename_collection" | "keep_history" | "decline_history" | "upgrade_template";
            collection: string;
            /** @description The one that changes. */
            member?: string;
            /** @description The new name follows from it. For `convert`, it is the label of the old member, and for `set_step` that of the button. */
            label?: string;
            /** @description The label in this language changes too. */
            language?: string;
            /** @enum {string} */
            type?: "string" | "text" | "int" | "decimal" | "date" | "bool" | "choice" | "ref" | "file" | "time" | "organisation" | "wallet" | "email" | "number";
            decimals?: number;
            choices?: string[];
            /** @description The collection of a `ref`. */
            target?: string;
            /** @description The greatest length of a text, from 1 to 10,000. */
            characters?: number;
            public?: boolean;
            /** @description For `add`, what old records get; without it, the member is optional. It is also the name of a view or a collection, the message of a new check or of a required member that is converted, the condition of a check to remove, and the stored text of a choice to rename, to retire or to begin with. */
            value?: string;
            /**
             * @description `update` and `read` can have `columns`, and `read` also `where`. `create_any` has one column with steps. `limit` keeps the updates and steps of the roles to their reading condition.
             * @enum {string}
             */
            right?: "create" | "create_any" | "update" | "delete" | "erase" | "read" | "limit";
            /** @description At most 16, for a right, a step or a certificate. */
            roles?: string[];
            /** @description The stored choice before a step. */
            from?: string;
            /** @description The stored choice after a step. */
            to?: string;
            /** @description Whether a step needs a reason. */
            reason?: boolean;
            where?: components["schemas"]["DesignCondition"][];
            attention?: boolean;
            sort?: string;
            /** @description MEMBER, month:MEMBER or year:MEMBER. */
            group?: string;
            columns?: string[];
            /** @description As in a spreadsheet, with the labels in `language`: `Amount - SUM(Payments.Amount)`. The node chooses whether it is stored or derived. `decimals` is optional, from 0 to 9. */
            formula?: string;
            sign?: components["schemas"]["DesignSignOff"];
            /** @description The label of the key of a new collection. */
            number_label?: string;
            /** @description The text above a form. */
            introduction?: string;
            /** @description The columns of a view that anybody may read. */
            published?: string[];
            /** @description Of the type `number`, such as `INV-{0000}`. Without one, the numbers are integers. */
            pattern?: string;
            /** @description The name that a form shows. */
            office?: string;
            /** @description What the sender of a form must tick. */
            declaration?: string;
        };
        DesignError: {
            line: number;
            /** @description Of this line. */
            text: string;
            message: string;
            hint: string;
        };
        DesignGrant: {
            wallet: string;
            give: string[];
        };
        /** @description The first row without a key of its own. */
        DesignKeyFault: {
            row: number;
            /** @description The row that it repeats, or 0 if it has no valid value. */
            same_as: number;
            /** @description The index of a column that is not the key because of this row. Without it, the fault is in the chosen key. */
            column?: number;
        };
        /** @description It has at most one member. */
        DesignLine: {
            proposal?: components["schemas"]["DesignProposal"];
            compiled?: components["schemas"]["DesignCompiled"];
            cells?: components["schemas"]["DesignCheckedCells"];
            refusal?: components["schemas"]["ImportRemark"];
            values?: components["schemas"]["DesignValues"];
        };
        DesignProposal: {
            contract: string;
            sheets: components["schemas"]["DesignSheet"][];
            /** @description The indexes of the sheets, in the order of their import. */
            order: number[];
            /** @description The contract to register. It is empty while a question is open or a sheet has no key, and with `obstacle`. */
            source: string;
            /** @description Whether its tables keep earlier private values and files. */
            history: boolean;
            register?: components["schemas"]["DesignRegister"];
            obstacle?: components["schemas"]["ImportRemark"];
        };
        DesignOddRow: {
            row: number;
            cells: string[];
            remark: components["schemas"]["ImportRemark"];
            /** @description The row becomes a record, because `keep_rows` has it. */
            kept: boolean;
        };
        /** @description With `add_to`: the tables to which a column of the type `ref:COLLECTION` can refer, and the settings that the new tables get. */
        DesignRegister: {
            tables: components["schemas"]["DesignRegisteredTable"][];
            roles: string[];
            history: boolean;
            history_years: number;
            erase_roles: string[];
            reasons: boolean;
        };
        DesignRegisteredTable: {
            collection: string;
            label: string;
        };
        /**
         * Format: binary
         * @description A line of JSON, which `x-line` describes, and then the bytes of a CSV, .xlsx or .ods file.
         */
        DesignRequest: string;
        DesignSheet: {
            /** @description That of the sheet for its main table, so it is empty for CSV. Its other areas follow all sheets, with names such as `Boats!A7:C9`. */
            name: string;
            /** @description The cells of the area. The columns count from A, so those to its left are empty. */
            range?: string;
            /** @description The first 5 records. Long cells are cut. */
            sample?: string[][];
            picture?: components["schemas"]["SheetPicture"];
            /** @description The first 1,000 rows that do not look like the records. */
            odd_rows?: components["schemas"]["DesignOddRow"][];
            left_out: boolean;
            label: string;
            collection: string;
            /** @description It imports the rows. */
            action: string;
            import: components["schemas"]["ImportOptions"];
            rows: number;
            /** @description The key is a running number. */
            number?: boolean;
            /** @description The rows without a key of their own. */
            key_faults: number;
            /** @description The header of a column, if this table is made of its drop-down. */
            list_of?: string;
            /** @description It has the records of several sheets, which are left out for the reason `joined`. */
            joined?: boolean;
            why_left_out?: components["schemas"]["ImportRemark"];
            key_fault?: components["schemas"]["DesignKeyFault"];
            columns: components["schemas"]["DesignColumn"][];
            questions: components["schemas"]["ImportQuestion"][];
            /** @description The first 20, and one that counts the others. */
            notes: components["schemas"]["ImportNote"][];
        };
        DesignSheetChoices: {
            name?: string;
            label?: string;
            left_out?: boolean;
            header_row?: number;
            /** @description The first row is a record. */
            no_header?: boolean;
            /** @description The cells of the table, such as A1:D40. */
            range?: string;
            /** @description Whether the sheet becomes one table with those that have the same columns. */
            join?: boolean;
            /** @description Whether lists with the same headings become one table. */
            stack?: boolean;
            /** @description Odd rows that are records. */
            keep_rows?: number[];
            /** @description Further rows that are no records. */
            omit_rows?: number[];
            /** @description Each of these rows begins a further table. Without a header of its own, it has that of this one. */
            new_tables?: number[];
            /** @description Rows whose texts become a column of the records below them. */
            headings?: number[];
            /** @description The picture has 200 further rows below each of the first 20. */
            unfold_rows?: number[];
            date_order?: string;
            decimal_mark?: string;
            /** @description Whether a running number is the key, unless a column is chosen. It needs protocol version 3. */
            number?: boolean;
            /** @description It may write this table, instead of the role of the register. */
            role?: string;
            columns?: components["schemas"]["DesignColumnChoices"][];
        };
        DesignSignOff: {
            meaning?: string;
            /** @description It may sign. The default is reviewer. */
            role?: string;
            not_author?: boolean;
            locks?: boolean;
        };
        DesignSource: {
            source?: string;
            /** @description They also increase the version. */
            edits?: components["schemas"]["DesignEdit"][];
            /** @description That of `formulas` in the answer. */
            language?: string;
            /** @description The roles that up to 100 wallets are to get. The refusal `too_many_roles` names one that would have too many. */
            grants?: components["schemas"]["DesignGrant"][];
            /** @description The id of the wallet that would register it. With it, the draft of a contract in parts has `uploads`. */
            signer?: string;
            /** @description With it, the draft has `register`, whose labels are in this language. */
            labels?: string;
            /** @description A built-in template with one contract. It replaces `source`, and takes only `signer` and `labels`. */
            template?: string;
        };
        /**
         * Format: binary
         * @description Lines of JSON, which `x-line` describes. Only the last one has a member, or is a Problem.
         */
        DesignStream: string;
        DesignType: {
            /** @description `ref:2` refers to the second sheet, and `table` to a table with the values of the drop-down. */
            type: string;
            /** @description The cells that the import would refuse. */
            misfits: number;
            /** @description The first row with such a cell, or 0. */
            row: number;
        };
        /** @description With `compact`: each item is DIGEST~DISCLOSURE. */
        CompactDisclosures: string[];
        DisclosureList: {
            /** @description One for each of `values`, or for the first ones if they are large. */
            items: (components["schemas"]["PrivateValue"] | components["schemas"]["MissingValue"])[];
        };
        DisclosureRequest: {
            collection: string;
            values: {
                key: string;
                digest: string;
                height: number;
                transaction?: components["schemas"]["Hash"];
            }[];
        };
        Disclosures: {
            disclosures: string[];
        };
        Download: {
            name: string;
            bytes: number;
            milliseconds: number;
            peers: number;
        };
        /** @description A reason to think that a valid transaction is a mistake. */
        Doubt: {
            code: components["schemas"]["ErrorCode"];
            message: string;
            coded_message: components["schemas"]["CodedText"];
            /** @description The index of the action that it is about. */
            action?: number;
            collection?: string;
            key?: string;
            column?: string;
        };
        DryRun: {
            height: components["schemas"]["Height"];
            /** @enum {string} */
            status: "applied" | "refused";
            gas: number;
            events: components["schemas"]["ContractEvent"][];
            changes: components["schemas"]["RecordChange"][];
            needs_approval: boolean;
            /** @description A submission would get these, unless other transactions are pending. */
            doubts: components["schemas"]["Doubt"][];
            failure?: components["schemas"]["Failure"] | components["schemas"]["RuleFailure"];
            /** @description It is present with `each`. */
            results?: components["schemas"]["ActionResult"][];
        };
        DryRunRequest: {
            wallet: components["schemas"]["Thumbprint"];
            actions: components["schemas"]["Action"][];
            /** @description The values of the digests in the actions. Without them, those values get no doubts. */
            disclosures?: string[];
            /** @description Runs each action as a transaction of its own. Without it, at most 64 actions are allowed. */
            each?: boolean;
        };
        Empty: Record<string, unknown>;
        /** @description A transaction or a vote. */
        Entry: {
            id: components["schemas"]["Hash"];
            /** @description That of the sender. */
            organisation?: string;
            held?: components["schemas"]["SignedByNode"];
            token: components["schemas"]["Token"];
            payload: Record<string, unknown>;
            receipt: components["schemas"]["Receipt"];
        };
        /**
         * Format: binary
         * @description Server-sent events. `x-events` has the schema of the JSON in `data` for each name of an event.
         */
        EventStream: string;
        ExportRequest: {
            from: components["schemas"]["Height"];
            to: components["schemas"]["Height"];
        };
        /** @description A miner that has failed as the leader in the last hour, as this node sees it. */
        FailedLeader: {
            wallet: components["schemas"]["Thumbprint"];
            name?: string;
            failures: number;
            /** @description It has signed two follow-up blocks with the same parent. */
            equivocated: boolean;
            /** @description This node prefers other leaders. */
            distrusted: boolean;
        };
        Failure: {
            /** @description The index of the action that failed. */
            action: number;
            function: string;
            message: string;
            version?: number;
            line?: number;
            /** @description The text of this line of the contract. */
            source?: string;
            /** @description Only for a message in a form that generated code uses, such as `value_used`. HTTP.md lists the codes. */
            code?: string;
            /** @description The parts of a message with a code, by name. */
            values?: {
                [key: string]: string;
            };
        };
        FinalHeight: components["schemas"]["Height"] | "final";
        FinalityRecord: {
            candidates: components["schemas"]["Thumbprint"][];
            checkpoint_interval: number;
            final: components["schemas"]["Height"];
            justified: components["schemas"]["Height"];
            restarts: number;
            voters: components["schemas"]["Thumbprint"][];
            witnesses: components["schemas"]["Thumbprint"][];
            witnesses_changed: components["schemas"]["Height"];
        };
        /**
         * Format: binary
         * @description The plain bytes of a file.
         */
        FileBytes: string;
        /**
         * @description Says whether another node keeps the attached files. Present on a node that keeps one of them.
         * @enum {string}
         */
        FileCopies: "saved" | "only_here";
        FileStatus: {
            /** @description On this node. */
            stored: boolean;
            /** @description Other nodes that are known to keep it. The request asks them, so the next answer can know more. */
            copies: number;
            /** @description Two nodes keep it. */
            saved: boolean;
            /** @description Of its v2 torrent. */
            magnet: string;
        };
        /** @description What a member of the type `file` takes. A private file has `sha256`, `type`, `name` and `key` in `secret`. */
        FileValue: {
            "@file": components["schemas"]["Hash"];
            size: number;
            sha256?: components["schemas"]["Hash"];
            type?: string;
            name?: string;
            /** @description Present if the file is encrypted. */
            key?: string;
            secret?: {
                sha256: components["schemas"]["Hash"];
                type: string;
                name: string;
                key: string;
            };
        };
        FinalityStatus: {
            checkpoint: components["schemas"]["BlockReference"];
            final: components["schemas"]["BlockReference"];
            justified: components["schemas"]["BlockReference"];
            in_progress: boolean;
            votes: number;
            voters: number;
            missing: number;
            next_checkpoint: components["schemas"]["Height"];
            /** @description Too few witnesses vote, so new blocks do not become final. */
            stalled?: boolean;
            conflict: boolean;
            witness: string;
            evidence: components["schemas"]["Token"][][];
        };
        Founder: {
            name: string;
            jwk: components["schemas"]["Jwk"];
        };
        Function: {
            name: string;
            version: number;
            /** @description The JSON Schema of the arguments. */
            params: Record<string, unknown>;
            parameters: components["schemas"]["RegisterType"];
            roles: string[];
            collections: string[];
            id: components["schemas"]["Hash"];
            height: components["schemas"]["Height"];
            gas_max: number;
            contract?: components["schemas"]["Contract"];
            description?: string;
            examples: Record<string, unknown>[];
            opened?: components["schemas"]["OpenedArguments"];
            cells: number;
            image: string;
            token?: components["schemas"]["Token"];
            source?: string;
        };
        FunctionList: {
            functions: components["schemas"]["FunctionSummary"][];
        };
        FunctionSummary: {
            name: string;
            version: number;
            /** @description The JSON Schema of the arguments. */
            params: Record<string, unknown>;
            parameters: components["schemas"]["RegisterType"];
            roles: string[];
            collections: string[];
            id: components["schemas"]["Hash"];
            height: components["schemas"]["Height"];
            gas_max: number;
            contract?: components["schemas"]["Contract"];
            description?: string;
            examples: Record<string, unknown>[];
            opened?: components["schemas"]["OpenedArguments"];
        };
        /** @description Private arguments of an earlier version that now have more readers. */
        OpenedArguments: {
            version: number;
            arguments: string[];
            /** @description They were only for the sender's organisation. Clients of staff then sign nothing until their user accepts that. */
            restricted: boolean;
        };
        /** @description A SHA-256 hash, such as the id of a block or a transaction. */
        Hash: string;
        /**
         * @description A node of the organisation holds the key, and signs for the person. It is absent for an own key.
         * @enum {boolean}
         */
        Held: true;
        /** @description The height of a block. */
        Height: number;
        History: {
            /** @description The block that the list shows. */
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            /** @description The node has nothing older yet. */
            begins_at?: components["schemas"]["Height"];
            versions: components["schemas"]["RecordVersion"][];
        };
        HistoryPath: {
            block: components["schemas"]["Token"];
            path: components["schemas"]["Hash"][];
        };
        /** @description Present while a node that has started from a snapshot has not validated all blocks. */
        HistoryStatus: {
            invalid_block?: {
                height: number;
                id: components["schemas"]["Hash"];
                rule: string;
                text: string;
            };
            postponed: ("old_blocks" | "private_values" | "voting" | "mining")[];
            /** @description The height of the snapshot. */
            snapshot: number;
            /** @enum {string} */
            state: "validating" | "waits_for_peer" | "paused" | "failed";
            /** @description All blocks up to this height are valid. */
            validated: number;
        };
        IdentifierRequest: {
            /** @description The only key column, or a unique one. */
            column: string;
            /** @description How many of the next numbers the caller wants. The default is 0. */
            count?: number;
        };
        /** @description In an `owned` table, it is about the organisation of the caller. */
        Identifiers: {
            /** @description They follow the highest running number, or continue the keys that people have typed. Other columns have none. Nothing is reserved. */
            next: string[];
            /** @description The typed keys have no common pattern, or its fixed part looks like a date. A person should see `next` first. */
            needs_agreement: boolean;
        };
        ImportChange: {
            /** @description Empty for the whole record. */
            member: string;
            before?: unknown;
            after?: unknown;
        };
        ImportChoice: {
            value: string;
            examples: string[];
        };
        ImportColumn: {
            name: string;
            example: string;
            field?: string;
            /** @description Its place among the columns of the field, from 0. */
            position?: number;
        };
        /** @description A cell that was changed in the file and in the register. An empty value is absent. */
        ImportConflict: {
            member: string;
            exported?: unknown;
            present?: unknown;
            given?: unknown;
        };
        ImportEdit: {
            /** @description As a spreadsheet program shows it. */
            row: number;
            /** @description From 0. */
            column: number;
            text: string;
        };
        /** @description What becomes of the rows of a sheet. Of more than 200 filled rows, it has those at the ends, and up to 1,000 beside gaps and doubts. */
        SheetPicture: {
            tables: components["schemas"]["SheetPictureTable"][];
            rows: components["schemas"]["SheetPictureRow"][];
        };
        /** @description Rows count from 1, and columns from 0. */
        SheetPictureTable: {
            name: string;
            /** @description The table from which it was split with `new_tables`, or else its own name. */
            origin: string;
            first_row: number;
            last_row: number;
            first_column: number;
            last_column: number;
        };
        SheetPictureRow: {
            row: number;
            /** @description Each is cut to 120 bytes. */
            cells: string[];
            /** @description The number of filled rows between this one and the one before it. */
            folded: number;
            /** @description One for each table in which the row has a cell. */
            marks: components["schemas"]["SheetPictureMark"][];
        };
        SheetPictureMark: {
            /** @description An index in `tables`. */
            table: number;
            /** @enum {string} */
            role: "record" | "header" | "heading" | "left_out";
            doubt?: components["schemas"]["ImportRemark"];
        };
        ImportLayout: {
            picture?: components["schemas"]["SheetPicture"];
            /** @enum {string} */
            format: "csv" | "xlsx" | "ods";
            encoding: string;
            separator: string;
            sheet: string;
            sheets: string[];
            header_row: number;
            columns: components["schemas"]["ImportColumn"][];
            /** @description No required field lacks a column, and each heading names a column of the table. */
            fits: boolean;
            rows: number;
            questions: components["schemas"]["ImportQuestion"][];
            notes: components["schemas"]["ImportNote"][];
        };
        /** @description It has at most one member. */
        ImportLine: {
            file?: components["schemas"]["ImportLayout"];
            checked?: number;
            question?: components["schemas"]["ImportQuestion"];
            public?: components["schemas"]["ImportPublicText"][];
            rows?: components["schemas"]["ImportRow"][];
            refusal?: components["schemas"]["ImportRemark"];
            done?: boolean;
        };
        ImportNote: {
            row: number;
            remark: components["schemas"]["ImportRemark"];
        };
        /** @description Most members are options of `jotchain import`. */
        ImportOptions: {
            /** @description Also checks the rows, unless a question is open. */
            check?: boolean;
            sheet?: string;
            encoding?: string;
            date_order?: string;
            decimal_mark?: string;
            header_row?: number;
            /** @description The same as `--header-row none`. */
            no_header?: boolean;
            range?: string;
            omit_rows?: string;
            /** @description Rows that are records, although they look like totals or notes. */
            keep_rows?: string;
            /** @description Rows whose texts become the column Heading of the records below them. */
            headings?: string;
            /** @description With this list, the layout has a picture if a cell is left out. It has 200 further rows below each of the first 20. */
            unfold_rows?: number[];
            maps?: string[];
            round?: string[];
            empty_misfits?: string[];
            joins?: string[];
            find_by?: string[];
            edits?: components["schemas"]["ImportEdit"][];
            left_out?: number[];
            time_zone?: string;
            /** @description It is proposed for times without a zone, unless `time_zone` is given. */
            own_time_zone?: string;
            add_unnumbered?: boolean;
            /** @description Each column that would replace stored values gets a `question`, unless `maps` names it. */
            changes?: boolean;
            /** @description `true`, or the codes of the doubts that make no row faulty, with commas between them. */
            force?: string;
            /** @description Rows without a running number are not compared with the records. */
            known_new?: boolean;
            allow_revert?: boolean;
            restore_erased?: boolean;
        };
        /** @description A text that the new and corrected rows make public. */
        ImportPublicText: {
            field: string;
            /** @description Up to three values, each cut to 80 characters. */
            samples: string[];
        };
        ImportQuestion: {
            remark: components["schemas"]["ImportRemark"];
            /** @description The option of `jotchain import` that takes a choice. */
            option: string;
            choices: components["schemas"]["ImportChoice"][];
            /** @description The choice that applies. Without one, the question is open. */
            proposal?: string;
        };
        ImportRemark: {
            code: string;
            message: string;
            params: Record<string, unknown>;
            column?: number;
        };
        /**
         * Format: binary
         * @description A line of JSON, which `x-line` describes, and then the bytes of a CSV, .xlsx or .ods file.
         */
        ImportRequest: string;
        /** @description `action` has private values in plain. `given` is the action of the cells alone, if that differs. */
        ImportRow: {
            number: number;
            cells: string[];
            /** @enum {string} */
            status: "new" | "corrected" | "unchanged" | "faulty";
            fault?: components["schemas"]["ImportRemark"];
            warnings?: components["schemas"]["ImportRemark"][];
            action?: components["schemas"]["Action"];
            given?: components["schemas"]["Action"];
            record?: string;
            changes?: components["schemas"]["ImportChange"][];
            conflicts?: components["schemas"]["ImportConflict"][];
            /** @description The codes of the warnings that make the row faulty, unless the option `force` or `keep_rows` answers them. */
            doubts?: string[];
            /** @description The parameter `force` of its transaction needs these codes. */
            force?: string[];
            /** @description The ledger shows that the row is not saved, whatever was sent earlier. */
            decided_by_record?: boolean;
            /** @description The block of the last change of `record`. */
            record_height?: components["schemas"]["Height"];
            /** @description How many earlier rows without a running number have the same values. The default is 0. */
            occurrence?: number;
            /** @description Send the row after all with a lower level, for example because it refers to them. The default is 0. */
            level?: number;
            /** @description Without the gas for the bytes of the token. */
            gas?: number;
        };
        /**
         * Format: binary
         * @description Lines of JSON, which `x-line` describes. The last one has `done` or `refusal`, or is a Problem.
         */
        ImportStream: string;
        JoinCodes: {
            codes: string[];
        };
        JoinRequest: {
            code: string;
            /** @description The wallet wants to be its staff. */
            organisation?: string;
            /** @enum {string} */
            post?: "staff" | "first_manager" | "manager";
            held?: components["schemas"]["Held"];
            registered?: components["schemas"]["RegisteredWallet"];
            /** @description Only with `node`. */
            organisation_name?: string;
            /** @description The node of a new organisation. `code` then covers it too. */
            node?: {
                name: string;
                wallet: components["schemas"]["Thumbprint"];
                token: components["schemas"]["Token"];
            };
            name: string;
            wallet: components["schemas"]["Thumbprint"];
            token: components["schemas"]["Token"];
            received: components["schemas"]["Time"];
            expires: components["schemas"]["Time"];
        };
        OrganisationRequest: {
            /** @description Of the organisation. */
            name: string;
            manager: components["schemas"]["Token"];
            node: components["schemas"]["Token"];
        };
        RequestState: {
            /** @description False if it was granted or declined, has expired or is unknown. */
            waiting: boolean;
        };
        /** @description A step towards a network that depends on no single node or wallet. */
        NextStep: {
            /** @enum {string} */
            step: "start" | "invite" | "promote" | "connect" | "grant" | "read" | "backup" | "files" | "admins" | "alone" | "manager";
            text: string;
            wallets: components["schemas"]["Thumbprint"][];
            roles: string[];
            /** @description With `grant` and `read`: the private columns that the roles open, by table. */
            opens?: {
                [key: string]: string[];
            };
            organisation?: string;
        };
        /** @description Whether the network would go on without the node that has created it, as far as this node can tell. */
        Survival: {
            /** @description Present if this is the only node and its backups work. Then there is no next step. */
            backed_up?: boolean;
            /** @description The name of that node. */
            founder: string;
            /** @description What depends on it. Empty if the network would survive. */
            gaps: ("mining" | "finality" | "values" | "files" | "admins")[];
            witnesses: number;
            next?: components["schemas"]["NextStep"];
            /** @description For the managers of this node's organisation: `read` if none of its nodes has a granted reading role, and `manager` while it has only one manager. */
            own_steps?: components["schemas"]["NextStep"][];
        };
        SiteList: {
            /** @description False if a present node has not reported its connections, or if this node has no wallet. Not all connections are known then. */
            complete: boolean;
            /** @description How many more nodes may fail while changes still become final, whichever they are. 2 means at least two. Absent if the present nodes do not suffice, or without `complete`. */
            may_fail?: number;
            sites: components["schemas"]["Site"][];
        };
        /** @description The node of a member. It is up to about ten seconds old, and a member can lie about its own node. */
        Site: {
            connections: components["schemas"]["Thumbprint"][];
            /**
             * @description How this node reaches a present site: on the port for peers, through a tunnel, or only through other nodes.
             * @enum {string}
             */
            way?: "direct" | "https" | "others";
            /** @description Its wallet has the role. */
            miner: boolean;
            /** @description It is a present miner, and ready to mine. */
            mines: boolean;
            /** @description It is a witness that has been absent or unable to vote for two minutes. */
            missed: boolean;
            name: string;
            organisation?: string;
            /** @description It is the node that answers. */
            own: boolean;
            /**
             * @description Without `complete`, a node that is not present is `unknown`.
             * @enum {string}
             */
            presence: "present" | "absent" | "unknown";
            /** @description The highest that its program supports. */
            protocol_version?: number;
            /** @description Absent for a node that has not reported yet. */
            release?: string;
            /** @description The Unix time at which it came or left, or at which the answering node started. */
            since: number;
            /** @description It is a present witness whose votes count, and ready to vote. */
            votes: boolean;
            wallet: components["schemas"]["Thumbprint"];
            /** @description Its wallet has the role, or its votes still count. */
            witness: boolean;
        };
        JoinRequestList: {
            join_requests: components["schemas"]["JoinRequest"][];
        };
        Jwk: {
            /** @enum {string} */
            kty: "RSA";
            n: string;
            e: string;
        };
        JwkSet: {
            keys: components["schemas"]["SigningKey"][];
        };
        KeyList: {
            /** @description For each text, the keys that equal it, and up to 20 that look like it, in all collections. */
            keys: {
                text: string;
                collection: string;
                key: string;
                /** @description It is false if the record was deleted. */
                exists: boolean;
            }[];
        };
        KeyRequest: {
            texts: string[];
        };
        LastRefusal: {
            age: number;
            what: string;
            name: components["schemas"]["ErrorCode"];
            rule: string;
            message: string;
            detail: string;
            /** @description The same input can never pass. */
            final: boolean;
        };
        /** @description The miner that may add a follow-up block. Absent while the next block must be a full one. */
        Leader: {
            wallet: components["schemas"]["Thumbprint"];
            name?: string;
            late: boolean;
        };
        Leaf: {
            key_hash: components["schemas"]["Hash"];
            value_hash: components["schemas"]["Hash"];
        };
        Logout: {
            /** @description The number of tokens. */
            revoked: number;
        };
        /** @description Without a member, the request revokes the caller's token. */
        LogoutRequest: {
            jti?: string;
            wallet?: components["schemas"]["Thumbprint"];
        };
        LostSummary: {
            count: number;
            newest: components["schemas"]["LostTransaction"][];
        };
        LostTransaction: {
            /**
             * @description A dropped transaction can still apply if somebody submits its token.
             * @enum {string}
             */
            status: "dropped" | "lost";
            id: components["schemas"]["Hash"];
            final: boolean;
            /** @description It is absent in the status of the node. */
            token?: components["schemas"]["Token"];
            wallet: components["schemas"]["Thumbprint"];
            seq: number;
            since: components["schemas"]["Time"];
            reason: string;
            rule?: string;
            name?: components["schemas"]["ErrorCode"];
            needs_check?: components["schemas"]["NeedsCheck"];
            was_in_block?: components["schemas"]["Height"];
            sent_again?: components["schemas"]["Hash"];
            files?: components["schemas"]["FileCopies"];
            private?: components["schemas"]["PrivateCopies"];
        };
        MemberDeletions: {
            wallet: components["schemas"]["Thumbprint"];
            name: string;
            deleted_up_to: number;
        };
        MinedTransaction: {
            /** @enum {string} */
            status: "in_block";
            /** @description That of the sender. */
            organisation?: string;
            held?: components["schemas"]["SignedByNode"];
            id: components["schemas"]["Hash"];
            final: boolean;
            token: components["schemas"]["Token"];
            block: components["schemas"]["Hash"];
            height: components["schemas"]["Height"];
            index: number;
            receipt: components["schemas"]["Receipt"];
            /** @description If this is false, the block may exist only on this node. */
            shared: boolean;
            failure?: components["schemas"]["Failure"];
            differences?: components["schemas"]["ResultDifferences"];
            files?: components["schemas"]["FileCopies"];
            private?: components["schemas"]["PrivateCopies"];
        };
        /** @description It is valid, but an earlier transaction has had another outcome, so its keys may now name other records. */
        NeedsCheck: boolean;
        OtherResult: {
            id: components["schemas"]["Hash"];
            wallet: components["schemas"]["Thumbprint"];
            action: string;
            since: components["schemas"]["Time"];
            differences: components["schemas"]["ResultDifferences"];
        };
        /** @description How the result differs from that in a block that another chain has replaced. */
        ResultDifferences: {
            collection: string;
            /** @description It is absent if only the earlier result has the record. */
            key?: string;
            /** @description The key that the record had. */
            earlier_key?: string;
            /** @description The column whose value differs. */
            column?: string;
            value?: unknown;
            earlier?: unknown;
        }[];
        MissingValue: {
            /** @enum {string} */
            missing: "deleted" | "not_delivered" | "not_for_you";
            organisations?: string[];
            /** @description The sender that has not delivered it. */
            by?: string;
        };
        Welcome: {
            network: components["schemas"]["Hash"];
            name: string;
            /** @description The size for a new key, in bits. */
            key_bits_max: number;
            sign_on?: {
                label: string;
            };
            /** @description HOST:PORT for direct connections of peers, if the node announces one. */
            peer_address?: string;
            /** @description Only members can read the network. */
            closed: boolean;
        };
        TorrentList: {
            /** @description For each file, the names of its two torrents under /v1/torrents/. */
            torrents: {
                v1: string;
                v2: string;
            }[];
        };
        Network: {
            /** @description Only members can read the network. */
            closed?: boolean;
            id: components["schemas"]["Hash"];
            name: string;
            founder: components["schemas"]["Founder"];
            difficulty: number;
            functions: string[];
            /** @description Roles of actions `for any owner` that one admin alone can give. The creation of an organisation should also give and take them with `organisation.grant`. */
            unguarded_roles: string[];
            /** @description Those of `contract_notices` that a new version of a registered contract corrects. */
            contract_faults: {
                contract: string;
                notice: string;
            }[];
            /** @description Sentences that tell the admins if a contract of the network has a known fault. */
            contract_notices: string[];
            /** @description The designed tables with private columns that keep no history, although no admin has declined one. */
            undecided_histories: {
                contract: string;
                tables: string[];
            }[];
            /** @description The contracts that can get the next version of their template, with protocol version 4. */
            contract_upgrades?: {
                contract: string;
                notice: string;
            }[];
            protocol_version: number;
            params: components["schemas"]["NetworkParams"];
            magnet: string;
            magnet_v1: string;
            /** @description The first address of `api_origin`, at which others reach this node. It can be empty. */
            origin?: string;
            /** @description The link works only on the machine of the node. */
            magnet_is_local: boolean;
        };
        NetworkParams: {
            block_bytes_max: number;
            block_entries_max: number;
            block_gas_max: number;
            cells_max: number;
            checkpoint_interval: number;
            difficulty_min: number;
            finality_timeout_blocks: number;
            future_seconds_max: number;
            gap_max: number;
            half_life_seconds: number;
            interval_seconds: number;
            key_bits_max: number;
            miner_spacing: number;
            private_keep_seconds: number;
            record_bytes_max: number;
            segment_blocks_max: number;
            segment_bytes_max: number;
            tx_gas_max: number;
        };
        OpenApi: {
            openapi: string;
            info: Record<string, unknown>;
            tags?: Record<string, unknown>[];
            paths: Record<string, unknown>;
            components: Record<string, unknown>;
        };
        /** @description `can_approve`, `would_apply` and `reason` concern the wallet that the request names. */
        OpenChange: {
            id: components["schemas"]["Hash"];
            contracts?: components["schemas"]["ContractReview"][];
            actions: components["schemas"]["Action"][];
            height: components["schemas"]["Height"];
            iat: components["schemas"]["Time"];
            expires: components["schemas"]["Time"];
            needed: number;
            missing: number;
            proposer: components["schemas"]["WalletReference"];
            approvals: components["schemas"]["WalletReference"][];
            waiting_for: components["schemas"]["WalletReference"][];
            can_approve?: boolean;
            would_apply?: boolean;
            reason?: string;
            warnings?: components["schemas"]["ChangeWarning"][];
        };
        /** @description The list of organisations leaves out `staff`. */
        Organisation: {
            id: string;
            name: string;
            roles: string[];
            managers: components["schemas"]["Thumbprint"][];
            staff_count: number;
            /** @description It is suspended because it has left, so resuming it needs the token of a manager. */
            left?: boolean;
            suspended?: components["schemas"]["Height"];
            appointments: components["schemas"]["Appointment"][];
            staff?: components["schemas"]["StaffMember"][];
        };
        OrganisationList: {
            organisations: components["schemas"]["Organisation"][];
        };
        Peer: {
            address: string;
            node: string;
            outgoing: boolean;
            /** @description Present if it is connected through HTTPS. The address of an outgoing tunnel is an origin. */
            tunnel?: boolean;
            /** @description The highest that its program supports, as it says. */
            protocol_version: number;
            wallet?: components["schemas"]["Thumbprint"];
            name?: string;
        };
        PendingTransaction: {
            /** @enum {string} */
            status: "pending";
            id: components["schemas"]["Hash"];
            final: boolean;
            token: components["schemas"]["Token"];
            files?: components["schemas"]["FileCopies"];
            private?: components["schemas"]["PrivateCopies"];
        };
        /**
         * @description Says whether another member or the place of the backups has confirmed the private values. It is also `only_here` while `files` is.
         * @enum {string}
         */
        PrivateCopies: "saved" | "only_here";
        PrivateHistory: {
            /** @description The block that the list shows. */
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            /** @description The node has nothing older yet. */
            begins_at?: components["schemas"]["Height"];
            versions: components["schemas"]["RecordVersion"][];
            private: components["schemas"]["PrivateValues"];
        };
        PrivateRecord: {
            value: components["schemas"]["RecordValue"];
            private: components["schemas"]["PrivateValues"];
        };
        PrivateRecordList: {
            /** @description The block that the list shows. */
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            records: components["schemas"]["Record"][];
            /** @description The keys of the records on all later pages, in their order. */
            following?: string[];
            undecided?: components["schemas"]["Undecided"];
            undecided_erased?: components["schemas"]["UndecidedErased"];
            /** @description The query names a member that no record has. */
            warning?: string;
            as_of?: components["schemas"]["AsOf"];
            /** @description The day for which the derived columns are computed, if there are any. */
            today?: string;
            /** @description If the collection has formulas: how many of all its records were last written before one of them. */
            outdated?: number;
            /** @description It counts all pages, and is absent with `at`. */
            total?: number;
            disclosures?: components["schemas"]["CompactDisclosures"];
            private: components["schemas"]["PrivateValues"];
        };
        PrivateStatus: {
            /** @description The last `jotchain backup` with the private values, and how many of `only_here` are newer. */
            backup?: {
                time: number;
                values_since: number;
            };
            cleared: number;
            deleted_up_to: number;
            held_for_others: number;
            is_current: boolean;
            members: components["schemas"]["MemberDeletions"][];
            missing: number;
            only_here: number;
            reads: string[];
            values: number;
        };
        PrivateValue: {
            value: unknown;
            organisations?: string[];
            disclosure: string;
        };
        /** @description The names of the members are digests. */
        PrivateValues: {
            [key: string]: components["schemas"]["PrivateValue"] | components["schemas"]["MissingValue"];
        };
        /** @description An error (RFC 9457). Only `transaction_fails` has `failure` and `receipt`. */
        Problem: {
            code: components["schemas"]["ErrorCode"];
            status: number;
            title: string;
            /** @description The path of the page that explains the code. */
            type: string;
            /** @description A text for people, which can change. */
            detail?: string;
            /** @description Why single sign-on has refused, or `future_block` with `token_expired`. */
            reason?: string;
            /** @description The number of the rule that was broken. */
            rule?: string;
            /** @description The name of this rule, which equals `code`. */
            name?: string;
            failure?: components["schemas"]["Failure"];
            receipt?: components["schemas"]["Receipt"];
            /** @description All that `force` has not answered. The error has the code of the first. */
            doubts?: components["schemas"]["Doubt"][];
            /** @description With `accounts_unavailable`, it says what the node lacks. */
            state?: string;
            /** @description The column or argument that the plain API refuses. */
            field?: string;
            /** @description The transaction of a write to the plain API. */
            transaction?: string;
        };
        ProofStart: {
            block: components["schemas"]["Token"];
            finality?: components["schemas"]["FinalityRecord"];
            path?: components["schemas"]["Hash"][];
        };
        ProtocolCheck: {
            warnings: components["schemas"]["ChangeWarning"][];
        };
        ProtocolCheckRequest: {
            actions: components["schemas"]["Action"][];
        };
        /** @description A time-stamping authority or an outside witness that the node asks for vouchers. */
        Outsider: {
            /** @enum {string} */
            kind: "authority" | "witness";
            host: string;
            /** @description The block of its last voucher. */
            height?: components["schemas"]["Height"];
            time?: components["schemas"]["Time"];
            /** @description Why the last request has failed. */
            problem?: string;
        };
        Vouchers: {
            /** @description The earliest voucher of each outsider, as the member `vouchers` of a proof has them. */
            vouchers: {
                stamp?: string;
                block?: string;
                checkpoint?: string;
                path?: components["schemas"]["Hash"][];
            }[];
            /** @description The last blocks of the outsiders who have not reached this one. */
            earlier: components["schemas"]["Height"][];
            /** @description The node asks one of them within seconds. */
            more_soon: boolean;
        };
        /** @description The tree of the ids of all final blocks (RFC 6962). */
        TreeHead: {
            size: number;
            root: components["schemas"]["Hash"];
            /** @description The consistency proof. It is empty unless `old` is above 0 and below `size`. */
            consistency: components["schemas"]["Hash"][];
        };
        ReadModelStatus: {
            /** @description It is -1 while the read model is empty. */
            height: number;
        };
        Receipt: {
            id: components["schemas"]["Hash"];
            /** @description 0: applied, 1: refused, 2: out of gas, 3: trapped. */
            status: number;
            gas: number;
            events: components["schemas"]["ContractEvent"][];
            /** @description The index of the action that failed. */
            action?: number;
            pc?: number;
            message?: string;
            /** @description The heads of the trails whose last entry in the block is from this transaction. */
            trails?: {
                [key: string]: {
                    count: number;
                    link: components["schemas"]["Hash"];
                };
            };
        };
        ReceiptPath: {
            index: number;
            line: components["schemas"]["Receipt"];
            path: components["schemas"]["Hash"][];
            entry?: components["schemas"]["Token"];
            entry_path?: components["schemas"]["Hash"][];
        };
        Record: {
            key: string;
            sign_offs?: components["schemas"]["SignOffs"];
            /** @description All earlier versions as they were stored, the newest first. If it is absent, read the history. */
            earlier?: {
                height: components["schemas"]["Height"];
                value?: components["schemas"]["RecordValue"];
            }[];
            derived?: {
                [key: string]: components["schemas"]["DerivedCell"];
            };
            emptied?: components["schemas"]["EmptiedMembers"];
            missing?: components["schemas"]["MissingCells"];
            value: components["schemas"]["RecordValue"];
            /** @description The block of its last change. */
            height: components["schemas"]["Height"];
        };
        /** @description These private members are `[]`, and are merely empty. */
        EmptiedMembers: string[];
        /** @description The columns whose value is missing for every reader, also in part. */
        MissingCells: {
            [key: string]: "erased" | "not_converted";
        };
        CellStates: {
            emptied?: components["schemas"]["EmptiedMembers"];
            missing?: components["schemas"]["MissingCells"];
        };
        /** @description The result of a derived column for this caller, null for an empty one, or a mark that says why there is none. */
        DerivedCell: string | number | boolean | null | {
            /** @enum {string} */
            missing: "withheld" | "erased" | "not_delivered" | "not_converted" | "outdated" | "invalid" | "division_by_zero" | "too_large" | "too_many";
        };
        /** @description How many records are left out only because a filter lacks a value of them. */
        Undecided: number;
        /** @description How many of the undecided records lack only erased values. */
        UndecidedErased: number;
        RecordChange: {
            collection: string;
            key: string;
            before?: components["schemas"]["RecordValue"];
            after?: components["schemas"]["RecordValue"];
        };
        /** @description A change of a record in a final block. It is also the `data` of the event of a webhook. */
        FinalChange: {
            /** @description It is the same on all nodes, and is the position behind this change. */
            id: string;
            height: components["schemas"]["Height"];
            time: components["schemas"]["Time"];
            collection: string;
            key: string;
            /** @description Absent if the record was deleted. */
            value?: components["schemas"]["RecordValue"];
            /** @description The sorted names in its transaction. */
            actions: string[];
            /** @description Absent if the protocol has made the change. */
            transaction?: components["schemas"]["Hash"];
            /** @description The sender of the transaction. */
            wallet?: components["schemas"]["Thumbprint"];
        };
        ChangePage: {
            changes: components["schemas"]["FinalChange"][];
            /** @description The value of `after` for the next request. */
            next: string;
            /** @description If false, wait before the next request. */
            more: boolean;
            /** @description The last final block of this node. */
            final: components["schemas"]["Height"];
        };
        WaitingViews: {
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            views: components["schemas"]["WaitingView"][];
        };
        WaitingView: {
            collection: string;
            name: string;
            count: number;
            /**
             * @description Further records may match, but the caller lacks their values.
             * @enum {boolean}
             */
            partial?: true;
        };
        PostedQuery: {
            /** @description What would follow the `?` of the GET request. */
            query: string;
        };
        WalletRights: {
            wallet: components["schemas"]["Thumbprint"];
            name: string;
            height: number;
            collections: {
                [key: string]: components["schemas"]["CollectionRights"];
            };
            /** @description It has the contracts whose reading rights reach values of this node's organisation. */
            acceptances: components["schemas"]["RightsAcceptance"][];
            may_accept: boolean;
        };
        /** @description Only a declared collection has the lists of writing rights. An empty list means no right. */
        CollectionRights: {
            contract: string;
            read: components["schemas"]["ReadingRights"];
            create?: components["schemas"]["WritingRight"][];
            update?: components["schemas"]["WritingRight"][];
            delete?: components["schemas"]["WritingRight"][];
            erase?: components["schemas"]["WritingRight"][];
            steps?: components["schemas"]["WritingRight"][];
        };
        ReadingRights: {
            /**
             * @description It is about private values, and is `all` if there are none.
             * @enum {string}
             */
            access: "all" | "part" | "none";
            rules?: components["schemas"]["ReadingRule"][];
            /**
             * @description With `part`, it says why the values of the organisation stay closed.
             * @enum {string}
             */
            why?: "no_role" | "node_lacks_role" | "not_accepted" | "other_organisation" | "unconfirmed";
            detail?: string;
        };
        ReadingRule: {
            columns: string[];
            /** @description The conditions have the form of those of a view. */
            where: components["schemas"]["RegisterCondition"][];
            /** @description It opens no earlier values. */
            without_history?: boolean;
        };
        /** @description Only an update has `columns`. Only a step has `column`, `from`, `to`, `roles` and `label`. */
        WritingRight: {
            condition?: string;
            /** @description It is there if a view can say the condition. */
            where?: components["schemas"]["RegisterCondition"][];
            reason?: boolean;
            own_key?: boolean;
            columns?: string[];
            column?: string;
            from?: string[];
            to?: string;
            roles?: string[];
            label?: string;
        };
        RightsAcceptance: {
            contract: string;
            version: number;
            accepted: boolean;
            /** @description An answer names the wallet of the manager who has accepted the version. */
            by?: string;
        };
        InboxCounts: {
            /** @description An entry expires after this time. */
            days: number;
            forms: components["schemas"]["InboxForm"][];
        };
        InboxForm: {
            collection: string;
            form: string;
            count: number;
            /** @description The form refuses new entries. */
            full: boolean;
        };
        InboxSearch: {
            collection?: string;
            /** @description Words in the values or in the number. */
            search?: string;
            offset?: number;
        };
        InboxPage: {
            /** @description At most 50, the oldest first. */
            entries: components["schemas"]["InboxEntry"][];
            /** @description Those of all matches. */
            numbers: string[];
            closed?: components["schemas"]["ClosedEntry"];
        };
        InboxEntry: {
            number: string;
            collection: string;
            form: string;
            /** @description That of the contract when the entry was sent. */
            version: number;
            received: number;
            expires: number;
            /** @description By their present columns. */
            values: Record<string, unknown>;
            /** @description The values whose column was removed, or has a type that cannot read them. */
            unplaced: Record<string, unknown>;
            /** @description A transaction that accepts it is not final yet. */
            claimed: boolean;
            /** @description The caller may reject it, but not read its values. */
            withheld?: boolean;
            /** @description The payload of the caller's transaction must end with this whitespace. Lists lack it. */
            mark?: string;
            linked?: components["schemas"]["InboxLinkedValues"];
            files?: components["schemas"]["InboxFile"][];
            /** @description The text that the sender has ticked. */
            declaration?: string;
        };
        /** @description The answers for the record to which the new one refers. */
        InboxLinkedValues: {
            reference: string;
            collection: string;
            values: Record<string, unknown>;
            unplaced: Record<string, unknown>;
        };
        InboxFile: {
            /** @description It can be a path, or a column that was removed. */
            column: string;
            index: number;
            name: string;
            type: string;
            size: number;
        };
        /** Format: binary */
        InboxFileBytes: string;
        /** @description The search was the number of this entry, which no longer waits. */
        ClosedEntry: {
            number: string;
            collection: string;
            form: string;
            /** @enum {string} */
            outcome: "accepted" | "rejected" | "expired";
            received: number;
            decided: number;
            /** @description What the accepting transaction has written, that of `collection` first. */
            records: components["schemas"]["ClosedEntryRecord"][];
        };
        ClosedEntryRecord: {
            collection: string;
            key: string;
        };
        InboxNumbers: {
            numbers: string[];
        };
        InboxRejection: {
            /** @description Unknown and claimed entries do not count. */
            rejected: number;
        };
        OwnViews: {
            views: components["schemas"]["OwnView"][];
        };
        OwnView: {
            id: string;
            collection: string;
            /** @description It becomes empty when a filter loses a value. */
            name: string;
            /** @description A view of the contract, or empty. */
            base: string;
            /** @description The rest of the arrangement. It must have no private value. */
            query: string;
            filters: components["schemas"]["OwnFilter"][];
        };
        OwnFilter: {
            member: string;
            /** @enum {string} */
            op: "in" | "ge" | "le" | "empty";
            values: unknown[];
        };
        ReadLog: {
            reads: components["schemas"]["LoggedRead"][];
            /** @description A page can be empty although more follow. */
            next?: string;
            /** @description The first day of the log, in UTC. An empty log has none. */
            begins?: string;
            /** @description For how long the node keeps a read. */
            days: number;
            gaps?: components["schemas"]["ReadLogGap"][];
            /** @description Answers that the node has counted in these gaps. More can be missing. */
            unrecorded: number;
            /** @description Lines in this part of the log that cannot be read. */
            damaged: number;
            /** @description What the log does not cover. */
            notice: string;
            utc_offset: number;
        };
        /** @description A period in which reads can be missing. */
        ReadLogGap: {
            /** @description It is absent if the beginning is unknown. */
            from?: number;
            until: number;
            /** @enum {string} */
            cause: "restore" | "write_failed";
        };
        LoggedRead: {
            /** @description Of the first answer in its ten minutes. */
            time: number;
            /** @description Of the last one that was no repeat. */
            last_time: number;
            /** @description An id, `operator` for api.key, or `visitor`. */
            wallet: string;
            name?: string;
            organisation?: string;
            collection?: string;
            /** @description Empty if it can be any record. */
            keys: string[];
            columns: string[];
            /** @description Such as `list`, `export` or `statement`. */
            way: string;
        };
        OwnViewId: {
            id: string;
        };
        MailAddress: {
            address: string;
            /** @enum {string} */
            language: "en" | "de";
        };
        MailCode: {
            code: string;
        };
        MailSubscription: {
            /**
             * @description Whether this node can send mail to the caller.
             * @enum {string}
             */
            service: "on" | "failing" | "other_organisation" | "off";
            /** @description It is confirmed, and gets the daily mail. */
            address?: string;
            language?: string;
            /** @description The address whose code is valid now. */
            unconfirmed?: string;
            /** @description The mail server has not accepted the code, or else the last daily mail. */
            refused?: boolean;
        };
        /**
         * Format: binary
         * @description An encrypted backup. Only the receipt shows that it is complete.
         */
        BackupFile: string;
        BackupReceipt: {
            /** @description The size of the file. */
            bytes: number;
            /** @description Its last 16 bytes in base64url. */
            end: string;
        };
        ReceivedBackup: {
            created: components["schemas"]["Time"];
            /** @description The number of files that are damaged on the node. */
            damaged: number;
            height: components["schemas"]["Height"];
        };
        BackupStatus: {
            /** @description The node can make backups that its recovery sheet opens. */
            has_key: boolean;
            /** @description What the place has confirmed with its last increment, or with the daily backup. An idle node sends none. */
            sent?: {
                height: number;
                time: components["schemas"]["Time"];
            };
            /** @description The node has a place for daily backups. */
            has_place: boolean;
            /** @description Of the last backup that has left the machine. */
            last?: components["schemas"]["Time"];
            /** @enum {string} */
            problem?: "missing" | "old" | "new_sheet" | "no_key" | "failed" | "damaged" | "corrupt" | "behind" | "not_sending" | "shared";
        };
        MailStatus: {
            subscribers: number;
            /** @description The mails since the start of the node, including codes. */
            sent: number;
            /** @description Why mail fails. */
            problem?: string;
        };
        WebhookStatus: {
            name: string;
            /** @description The receiver has all changes below this block. */
            height: components["schemas"]["Height"];
            /** @description It waits for a confirmation after a restore. */
            paused?: boolean;
            /** @description Why it sends nothing. */
            problem?: string;
        };
        RecordEvent: {
            /** @description The values of the parameter `refers` that match. */
            refers?: string[];
            collection: string;
            key: string;
            height: components["schemas"]["Height"];
            transaction?: components["schemas"]["Hash"];
            value?: components["schemas"]["RecordValue"];
        };
        RecordKey: {
            collection: string;
            key: string;
        };
        RecordList: {
            /** @description The block that the list shows. */
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            records: components["schemas"]["Record"][];
            /** @description The keys of the records on all later pages, in their order. */
            following?: string[];
            undecided?: components["schemas"]["Undecided"];
            undecided_erased?: components["schemas"]["UndecidedErased"];
            /** @description The query names a member that no record has. */
            warning?: string;
            as_of?: components["schemas"]["AsOf"];
            /** @description The day for which the derived columns are computed, if there are any. */
            today?: string;
            /** @description If the collection has formulas: how many of all its records were last written before one of them. */
            outdated?: number;
            /** @description It counts all pages, and is absent with `at`. */
            total?: number;
        };
        RecordPath: {
            collection: string;
            key: string;
            path: components["schemas"]["Hash"][];
            shared: number;
            value?: components["schemas"]["RecordValue"];
            leaf?: components["schemas"]["Leaf"];
        };
        /** @description The payload of a `proof+jwt` without `iss`, `iat` and `jwk`. */
        RecordProof: {
            network: components["schemas"]["Hash"];
            start: components["schemas"]["ProofStart"];
            steps?: components["schemas"]["SuccessionStep"][];
            keys?: components["schemas"]["Jwk"][];
            final?: components["schemas"]["Token"];
            history?: components["schemas"]["HistoryPath"];
            records: components["schemas"]["RecordPath"][];
        };
        /** @description Any JSON value that a contract or the protocol has written. It contains digests in place of private values. */
        RecordValue: Json;
        /** @description Minutes east of UTC. */
        UtcOffset: number;
        /** @description Present if `at` is a day or a time. Ask for further pages with `height` as `at`. */
        AsOf: {
            /** @description The last second that the list includes. */
            time: components["schemas"]["Time"];
            utc_offset: components["schemas"]["UtcOffset"];
        };
        Author: {
            wallet: components["schemas"]["Thumbprint"];
            held?: components["schemas"]["SignedByNode"];
            name: string;
            organisation?: string;
        };
        /** @description The actions that have written the record, in their order. */
        WritingActions: {
            name: string;
            /** @description A text, or the digest of a private one. */
            reason?: components["schemas"]["RecordValue"];
        }[];
        LoggedChange: {
            id: components["schemas"]["Cursor"];
            collection: string;
            key: string;
            height: components["schemas"]["Height"];
            iat: components["schemas"]["Time"];
            /** @description It is absent for a new record, and for an erasure. */
            before?: components["schemas"]["RecordValue"];
            /** @description It is absent for a deletion, and for an erasure. */
            after?: components["schemas"]["RecordValue"];
            changed: string[];
            cells?: {
                before?: components["schemas"]["CellStates"];
                after?: components["schemas"]["CellStates"];
            };
            /** @description Only for an erasure: the members whose earlier private values it ends. */
            erased?: string[];
            actions: components["schemas"]["WritingActions"];
            proposer?: components["schemas"]["Author"];
            /** @description Present if the transaction has applied a proposed change. */
            approvals?: components["schemas"]["Author"][];
            transaction: components["schemas"]["Hash"];
            wallet: components["schemas"]["Thumbprint"];
            held?: components["schemas"]["SignedByNode"];
            name: string;
            organisation?: string;
        };
        /** @description Only /v1/change-log/private has `private` and `unreadable`. */
        ChangeLog: {
            /** @description The block that the list shows. */
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            /** @description The node has nothing older yet. */
            begins_at?: components["schemas"]["Height"];
            utc_offset: components["schemas"]["UtcOffset"];
            changes: components["schemas"]["LoggedChange"][];
            private?: components["schemas"]["PrivateValues"];
            disclosures?: components["schemas"]["CompactDisclosures"];
            /** @description Says by collection why the page lacks its private values. */
            unreadable?: {
                [key: string]: string;
            };
        };
        /** @description If the protocol has changed the record, there is no transaction, action, wallet or name. */
        RecordVersion: {
            height: components["schemas"]["Height"];
            iat: components["schemas"]["Time"];
            /** @description It is absent if the record was deleted. */
            value?: components["schemas"]["RecordValue"];
            changed: string[];
            transaction?: components["schemas"]["Hash"];
            action?: string;
            wallet?: components["schemas"]["Thumbprint"];
            held?: components["schemas"]["SignedByNode"];
            name?: string;
            organisation?: string;
            actions?: components["schemas"]["WritingActions"];
            proposer?: components["schemas"]["Author"];
            /** @description Present if the transaction has applied a proposed change. */
            approvals?: components["schemas"]["Author"][];
            sign_offs?: components["schemas"]["SignOffs"];
            fates?: components["schemas"]["Fate"][];
            emptied?: components["schemas"]["EmptiedMembers"];
            missing?: components["schemas"]["MissingCells"];
            /** @description The record had this value when the history begins. */
            from_snapshot?: boolean;
        };
        /** @description The sign-offs that hold, by name. It is absent if the record claims none. */
        SignOffs: {
            [key: string]: {
                height: components["schemas"]["Height"];
                iat: components["schemas"]["Time"];
                wallet: components["schemas"]["Thumbprint"];
                held?: components["schemas"]["SignedByNode"];
                name: string;
                organisation?: string;
                /** @description The members whose values were not signed. */
                uncovered: string[];
            };
        };
        /** @description What has become of a private value or reason. */
        Fate: {
            digest: string;
            /** @description As it is stored. A reason has none. */
            member?: string;
            /** @enum {string} */
            fate: "kept" | "erased" | "expired";
            /**
             * @description It has expired, and an action other than a correction has cleared its member since.
             * @enum {boolean}
             */
            cleared?: true;
        };
        Mentions: {
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            /** @description The node has nothing older yet. */
            begins_at?: components["schemas"]["Height"];
            keys: string[];
        };
        UnerasedRecords: {
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            /** @description The node has nothing older yet. */
            begins_at?: components["schemas"]["Height"];
            records: components["schemas"]["UnerasedRecord"][];
        };
        UnerasedRecord: {
            key: string;
            /** @description The last stored values, with digests in place of private ones. */
            value: components["schemas"]["RecordValue"];
        };
        RecordsByKey: {
            [key: string]: components["schemas"]["RecordValue"];
        };
        RefusedTransaction: {
            /** @enum {string} */
            status: "dropped" | "lost" | "in_block";
            id: components["schemas"]["Hash"];
            wallet: components["schemas"]["Thumbprint"];
            name?: string;
            seq: number;
            action: string;
            actions: number;
            reason: string;
            /** @description The name of the rule that a dropped or lost transaction breaks. */
            code?: string;
            needs_check?: components["schemas"]["NeedsCheck"];
            /** @description Up to 8 records that its arguments name. A key is empty if the contract would have chosen it. */
            records?: components["schemas"]["RecordKey"][];
            since: components["schemas"]["Time"];
            height?: components["schemas"]["Height"];
        };
        /** @description A version of a contract, as the node has parsed it. Each `label` and `comment` is in the language of the request, and is empty if the contract has none. */
        Register: {
            name: string;
            version: number;
            /** @description It is 0 for a version that is not registered. */
            height: number;
            retired: boolean;
            source_id: string;
            /** @description That of the compiler. */
            generation: number;
            /** @description The minutes by which its day is ahead of UTC. */
            utc_offset: number;
            /** @description People type and read times in this zone. It can be empty. */
            time_zone: string;
            group?: components["schemas"]["RegisterGroup"];
            /** @description Their names, or the ids if the version is not registered. */
            functions: string[];
            powerful_roles: string[];
            tables: components["schemas"]["RegisterTable"][];
            views: components["schemas"]["RegisterView"][];
            forms: components["schemas"]["RegisterForm"][];
            actions: components["schemas"]["RegisterAction"][];
            messages: components["schemas"]["RegisterMessage"][];
        };
        RegisterAction: {
            name: string;
            label: string;
            comment: string;
            /** @enum {string} */
            verb: "written" | "create" | "update" | "delete" | "erase" | "recompute" | "sign" | "unsign";
            /** @description It is empty for a written action. */
            table: string;
            /** @description The one that it gives or withdraws. */
            sign_off: string;
            /** @description The source text. */
            condition: string;
            /** @enum {string} */
            reason: "none" | "optional" | "required";
            needs_own_key: boolean;
            /** @description It may change the records of all organisations. */
            for_any_owner: boolean;
            /** @description The columns that must name the caller's organisation. */
            parties: string[];
            /** @description The paths of the arguments of a written action. */
            order: string[];
            /** @description Those that have a label or a comment. */
            arguments: components["schemas"]["RegisterArgument"][];
            prominence: components["schemas"]["RegisterProminence"];
        };
        RegisterArgument: {
            path: string;
            label: string;
            comment: string;
            choices: components["schemas"]["RegisterChoice"][];
            /** @description TABLE.COLUMN, or empty. A person chooses one of the rows of that table that refer to the record of the call, and the argument gets its value. */
            offered_column: string;
        };
        RegisterCertificate: {
            title: string;
            /** @description Paths of columns. */
            shown: string[];
            where: components["schemas"]["RegisterCondition"][];
            /** @description The column that has the last day. It can be empty. */
            until: string;
            roles: string[];
            rows?: components["schemas"]["RegisterCertificateRows"];
            /** @description `until` is private or derived, so the issuer states its day. */
            stated?: boolean;
        };
        /** @description The linked rows that a certificate shows. */
        RegisterCertificateRows: {
            table: string;
            reference: string;
            shown: string[];
            where: components["schemas"]["RegisterCondition"][];
            formulas: string;
            /** @description Each of these paths is shown only if the one before it has no value. */
            fallbacks: string[];
        };
        RegisterCheck: {
            source: string;
            /**
             * @description `requires` gives `column` its presence, and `closes` prepares the retirement of the table.
             * @enum {string}
             */
            purpose: "rule" | "requires" | "closes";
            column: string;
            /** @description The columns that the source names. */
            named_columns: string[];
        };
        RegisterChoice: {
            value: string;
            label: string;
            /** @description Such as `tint-red`. It can be empty. */
            colour: string;
            /** @description Forms no longer offer it. */
            retired: boolean;
        };
        /** @enum {string} */
        RegisterKind: "string" | "text" | "email" | "choice" | "ref" | "int" | "decimal" | "date" | "time" | "bool" | "wallet" | "organisation" | "file" | "list" | "object" | "any";
        /** @description What a schema says about a value. For a private value, it describes the plain one. */
        RegisterType: {
            kind: components["schemas"]["RegisterKind"];
            private?: boolean;
            /** @description Of a whole number, or of the length of a text or a list. */
            min?: number;
            max?: number;
            decimals?: number;
            /** @description The least and the greatest decimal. */
            range?: string[];
            /** @description The text must be usable as the key of a record. */
            key?: boolean;
            /** @description The table to which it refers. */
            target?: string;
            /** @description All values that it allows. */
            choices?: unknown[];
            /** @description If it is empty, all are allowed. */
            media_types?: string[];
            bytes_max?: number;
            items?: components["schemas"]["RegisterType"];
            parts?: {
                [key: string]: components["schemas"]["RegisterType"];
            };
            /** @description The parts that it must have. */
            required?: string[];
            /**
             * @description What a text probably is, by its name, its length or its hints.
             * @enum {string}
             */
            presumed?: "date" | "wallet";
            title?: string;
            description?: string;
        };
        /** @description How the type of a column can change. It is missing if the type cannot change. */
        RegisterChanges: {
            /** @description Those that it can get. `number` is a number of the office, and a decimal can only get more decimals. */
            kinds: string[];
            length: boolean;
            privacy: boolean;
        };
        /** @description A column, or a part of one that has objects. Only a column has `schema`, `type` and `changes`. */
        RegisterColumn: {
            name: string;
            /** @description Such as `readings.nominal`. */
            path: string;
            label: string;
            comment: string;
            /** @description That of the stored value, or of the result of a derived column. */
            schema?: unknown;
            type?: components["schemas"]["RegisterType"];
            changes?: components["schemas"]["RegisterChanges"];
            private: boolean;
            /** @description The table to which it refers. */
            target: string;
            /**
             * @description With `required`, a check demands it in each write. With `always_stored`, the schema does.
             * @enum {string}
             */
            presence: "optional" | "required_in_new_records" | "required" | "always_stored";
            /**
             * @description The contract sets an `automatic` column, such as `revision` or `owner`.
             * @enum {string}
             */
            origin: "entered" | "initial" | "numbered" | "automatic" | "sign_off" | "computed" | "derived";
            formula: string;
            /** @description Those whose records a derived column reads. */
            linked_tables: string[];
            key: boolean;
            unique: boolean;
            /** @description It names an organisation that reads the record. */
            names_reader: boolean;
            /** @description A form can ask for it. */
            askable: boolean;
            /** @description What a new record gets if it is left out. */
            default?: unknown;
            /** @description What a stored record shows if it lacks the column. */
            stored_default?: unknown;
            /**
             * @description What a new record gets instead of a fixed value.
             * @enum {string}
             */
            clock_default: "none" | "today" | "now";
            /** @description The column whose values are being converted into this one. */
            replaces: string;
            /** @description The column that replaces this one. */
            successor: string;
            /** @description Those of its type, and other values that have a label. */
            choices: components["schemas"]["RegisterChoice"][];
            parts: components["schemas"]["RegisterColumn"][];
            prominence: components["schemas"]["RegisterProminence"];
            /** @description Only a number of the office has it. It is empty for integers. */
            number_pattern?: string;
        };
        /** @description It compares the column `member` with `value`, `variable` or `other`. With `some` and `none`, it searches `collection`. */
        RegisterCondition: {
            member?: string;
            /** @enum {string} */
            op: "eq" | "ne" | "lt" | "le" | "gt" | "ge" | "in" | "empty" | "refers" | "revoked" | "some" | "none" | "invalid";
            value?: unknown;
            /** @enum {string} */
            variable?: "today" | "now" | "caller" | "organisation" | "invalid";
            /** @description After today. */
            days?: number;
            /** @description A column of the listed record. */
            other?: string;
            not?: boolean;
            collection?: string;
            /** @description The reference that names the listed record. */
            by?: string;
            where?: components["schemas"]["RegisterCondition"][];
        };
        RegisterForm: {
            name: string;
            label: string;
            table: string;
            columns: string[];
            /** @description As the source has it. */
            introduction: string;
            /** @description The introduction in the language of the request. */
            comment: string;
            office: string;
            declaration: string;
        };
        /** @description The contracts that one workbook has made. */
        RegisterGroup: {
            /** @description The first contract. */
            name: string;
            /** @description In the order in which they are shown. */
            tables: string[];
        };
        /** @description A column, also a removed one, that has had another name or type. */
        RegisterLineage: {
            column: string;
            /** @description The newest first. */
            former_names: string[];
            /** @description Its names before it got its present type, the newest first. */
            predecessors: string[];
            /** @description All its names. The first one that a record has counts. */
            stored_names: string[];
        };
        RegisterList: {
            registers: components["schemas"]["Register"][];
        };
        /** @description A text with which an action refuses, and its translation. */
        RegisterMessage: {
            text: string;
            label: string;
        };
        RegisterRequest: {
            /** @description The payload of a contract token, or a record `epochs/contract.NAME`. */
            contract: Record<string, unknown>;
            language?: string;
        };
        RegisterRight: {
            /** @description One suffices. Without any, every wallet has the right. */
            roles: string[];
            /** @description It is empty unless a view can say the condition. */
            where: components["schemas"]["RegisterCondition"][];
            /** @description The source text. */
            condition: string;
            needs_reason: boolean;
            needs_own_key: boolean;
            /** @description A reading right opens no earlier values. */
            without_history?: boolean;
            /** @description Without it, the right covers all. */
            columns?: string[];
        };
        /**
         * Format: binary
         * @description A file in the format PNG, JPEG or WebP.
         */
        Picture: string;
        /**
         * @description How much the web application shows of a table, a column or an action.
         * @enum {string}
         */
        RegisterProminence: "usual" | "main" | "technical" | "programs";
        /** @description Without `update` and `steps`, the action `update` has one right for all columns. */
        RegisterRights: {
            read: components["schemas"]["RegisterRight"][];
            update: components["schemas"]["RegisterRight"][];
            steps: components["schemas"]["RegisterStep"][];
            states: components["schemas"]["RegisterState"][];
            /** @description The columns that `read` rights test through a reference. */
            reached: string[];
        };
        RegisterSignOff: {
            name: string;
            meaning: string;
            roles: string[];
            excludes_authors: boolean;
            locks: boolean;
        };
        /** @description A column that only steps change. */
        RegisterState: {
            column: string;
            first: string;
            /** @description These roles may create a record in any state. */
            creators: string[];
        };
        RegisterStep: {
            /** @description One suffices. Without any, every wallet has the right. */
            roles: string[];
            /** @description It is empty unless a view can say the condition. */
            where: components["schemas"]["RegisterCondition"][];
            /** @description The source text. */
            condition: string;
            needs_reason: boolean;
            needs_own_key: boolean;
            column: string;
            from: string[];
            to: string;
            /** @description As the source has it. It can be empty. */
            name: string;
            label: string;
        };
        RegisterTable: {
            name: string;
            label: string;
            comment: string;
            /** @description The name of one record. */
            singular: string;
            singular_label: string;
            prominence: components["schemas"]["RegisterProminence"];
            /** @description The name of the group of tables in which it stands. */
            menu_group?: string;
            /** @description No record has other columns, and its actions are generated. */
            declared: boolean;
            hidden: boolean;
            owned: boolean;
            shared: boolean;
            /** @description It is being retired, and takes no writes. */
            closed: boolean;
            /** @description A record is no object, and its one column is all of it. */
            single_value?: boolean;
            /** @description Its records are confidential ballots, so only nodes should have its reading role. */
            secret_choices?: boolean;
            /** @enum {string} */
            privacy: "none" | "readers" | "owner";
            /** @description That of a stored record. */
            schema: unknown;
            /** @description Stored and derived ones, in the order of the source. */
            columns: components["schemas"]["RegisterColumn"][];
            /** @description The paths of the stored columns and their parts. */
            order: string[];
            key: string[];
            /** @description A text with columns in braces. */
            title: string;
            /** @description It is there if the key is a running number, and is empty for a plain one. */
            number_pattern?: string;
            /** @description It is there if earlier private values are kept. With 0, they stay until they are erased. */
            history_years?: number;
            checks: components["schemas"]["RegisterCheck"][];
            rights?: components["schemas"]["RegisterRights"];
            sign_offs: components["schemas"]["RegisterSignOff"][];
            certificate?: components["schemas"]["RegisterCertificate"];
            removed: string[];
            lineages: components["schemas"]["RegisterLineage"][];
        };
        RegisterView: {
            name: string;
            label: string;
            table: string;
            where: components["schemas"]["RegisterCondition"][];
            sort: string;
            group: string;
            columns: string[];
            /** @description The columns that a node may show to anybody. */
            published: string[];
            attention: boolean;
            /** @description For whom it is meant. Without any, it is for everyone. They are no right. */
            roles: string[];
        };
        /** @description The list of contracts leaves out `source`. */
        RegisteredContract: {
            name: string;
            version: number;
            functions: string[];
            collections: {
                [key: string]: Record<string, unknown>;
            };
            /** @description Its actions, views and labels. The rules do not check them. */
            description?: Record<string, unknown>;
            /** @description Roles of its actions for any owner. Giving them needs approval. */
            powerful_roles?: string[];
            /** @description The ids of the description parts from which the node has joined it. */
            parts?: components["schemas"]["Hash"][];
            /** @description It has known faults from its template, or from an earlier compiler. The list leaves this out. */
            needs_correction?: boolean;
            source_id: components["schemas"]["Hash"];
            source?: string;
            height: components["schemas"]["Height"];
            retired?: components["schemas"]["Height"];
        };
        UploadedParts: {
            parts: components["schemas"]["Hash"][];
        };
        RegisteredWallet: {
            id: components["schemas"]["Thumbprint"];
            name: string;
            roles: string[];
        };
        ReorgEvent: {
            /** @description The blocks above it were replaced. */
            height: components["schemas"]["Height"];
        };
        RuleFailure: {
            message: string;
            rule: string;
            name: components["schemas"]["ErrorCode"];
            action?: number;
            function?: string;
        };
        Session: {
            /** @description Seconds. */
            expires_in: number;
            jti: string;
            name: string;
            scope: string;
            /** @description This is a session of single sign-on, which can get new tokens. */
            sign_on?: boolean;
            wallet: components["schemas"]["Thumbprint"];
        };
        SessionList: {
            sessions: components["schemas"]["Session"][];
        };
        SignOnBeginning: {
            /** @description Random. The browser keeps it until it comes back. */
            secret: components["schemas"]["Hash"];
            /** @description The provider must ask for a new login. */
            fresh?: boolean;
        };
        SignOnAddress: {
            url: string;
            state: string;
        };
        SignOnReturn: {
            secret: components["schemas"]["Hash"];
            state: string;
            code: string;
            iss?: string;
        };
        SignOnSession: {
            session: string;
        };
        /** @description It has either `waiting`, or the members of an AccessToken. */
        SignOnLogin: {
            /** @description A secret. */
            session: string;
            name: string;
            /** @enum {string} */
            waiting?: "block" | "manager";
            /** @description The person tells it to a manager. */
            code?: string;
            access_token?: components["schemas"]["Token"];
            /** @enum {string} */
            token_type?: "Bearer";
            /** @description Seconds. */
            expires_in?: number;
            jti?: string;
            scope?: string;
            wallet?: components["schemas"]["Thumbprint"];
        };
        SignOnConfirmation: {
            confirmation: string;
            /** @description Seconds. */
            expires_in: number;
        };
        SignOnActions: {
            transactions: {
                actions: components["schemas"]["Action"][];
                seq: number;
                /** @description That of an entry of the inbox. */
                mark?: string;
            }[];
            confirmation?: string;
        };
        SignOnTickets: {
            transactions: {
                id: components["schemas"]["Hash"];
                exp: number;
                /** @description Submit it in place of the token, with the access token. */
                ticket: string;
            }[];
        };
        SignOnInput: {
            /** @description The signing input of a JWS. */
            input: string;
        };
        SignOnSignature: {
            signature: string;
        };
        SignOnNewKey: {
            token: components["schemas"]["Token"];
        };
        SignOnCode: {
            code: string;
        };
        SignOnLink: {
            /** @description Of the account. */
            name: string;
            wallet: components["schemas"]["Thumbprint"];
        };
        SignOnChange: {
            /** @enum {string} */
            kind: "node" | "add" | "roles" | "restore" | "revoke" | "take_over" | "record";
            code: string;
            name: string;
            wallet: components["schemas"]["Thumbprint"];
            give: string[];
            take: string[];
            /** @description A manager submits them. */
            actions?: components["schemas"]["Action"][];
            /** @description The wallet token of a take-over. */
            token?: string;
            /** @description The last action enters the wallet in this record. Add a reason if your right needs one. */
            record?: {
                collection: string;
                key: string;
            };
            /** @description Another wallet has this name. */
            same_name?: boolean;
        };
        SignOnOverview: {
            label: string;
            /** @enum {string} */
            mode: "automatic" | "confirm";
            /** @description `ready`, or the `reason` that keeps people out. */
            state: string;
            problems: string[];
            people: number;
            sessions: number;
            organisation?: string;
            /** @description Roles of the settings that the organisation may not give. */
            ungranted: string[];
            links: components["schemas"]["SignOnLink"][];
            waiting: components["schemas"]["SignOnChange"][];
        };
        SignOnStatus: {
            label: string;
            /** @enum {string} */
            mode: "automatic" | "confirm";
            /** @description `ready`, or the `reason` that keeps people out. */
            state: string;
            problems: string[];
            people: number;
            sessions: number;
            /** @description Changes that wait for a manager. */
            waiting: number;
        };
        SigningKey: {
            /** @enum {string} */
            kty: "RSA";
            n: string;
            e: string;
            /** @enum {string} */
            alg: "RS256";
            kid: components["schemas"]["Thumbprint"];
            /** @enum {string} */
            use: "sig";
        };
        SigningRequest: {
            /** @description It is 0 before the first request. */
            number: number;
            /** @description They are present until the request has a result. */
            actions?: unknown[];
            /** @description It takes the place of `actions`. */
            certificate?: Record<string, unknown>;
            /** @description The answer of the command: `id` and possibly `warning` and `certificate`, or `refusal`. */
            result?: unknown;
        };
        /** @description It has exactly one of these members. */
        SigningSubject: {
            actions?: components["schemas"]["Action"][];
            /** @description `student`, and optionally `courses` and `replaces`. */
            certificate?: Record<string, unknown>;
        };
        /**
         * @description A node held the key of this wallet before the block, and has signed for it. It is absent otherwise.
         * @enum {boolean}
         */
        SignedByNode: true;
        StaffMember: {
            id: components["schemas"]["Thumbprint"];
            name: string;
            roles: string[];
            manager: boolean;
            confirmed: boolean;
            held?: components["schemas"]["Held"];
            revoked?: components["schemas"]["Height"];
        };
        SpreadsheetLine: {
            /** @description The next piece of the file, in base64url. */
            bytes?: string;
            done?: {
                /** @description The headers of the columns in which texts have got an apostrophe. */
                escaped: string[];
            };
        };
        /** @description It has either `list` or `changes`. */
        SpreadsheetRequest: {
            /** @enum {string} */
            format: "csv" | "xlsx";
            /** @description CSV takes no `columns`, `group`, `labels` and `of`. */
            list?: components["schemas"]["WorkbookOfList"];
            changes?: components["schemas"]["SpreadsheetOfChanges"];
            /** @description CSV gets no apostrophes before texts that a spreadsheet program would run as formulas. */
            exact?: boolean;
        };
        /** @description Members without a description mean the same as the parameters of the change log. */
        SpreadsheetOfChanges: {
            collection?: string[];
            from?: string;
            until?: string;
            utc_offset?: components["schemas"]["UtcOffset"];
            wallet?: string;
            organisation?: string;
            action?: string;
            wording?: components["schemas"]["LogWording"];
        };
        /** @description Makes the table one for people, with labels, names and the column `record` for titles. Each object maps names to texts of at most 1,000 bytes. */
        LogWording: {
            /** @description For the labels of choices. Dates and decimals are German for `de`, and otherwise British. */
            language?: string;
            /** @description For members that are times, such as `Europe/Berlin`. The default is UTC. */
            time_zone?: string;
            /** @description By the name of a collection, an action or a member, and by COLLECTION.MEMBER. */
            labels?: Record<string, unknown>;
            /** @description Replaces English words, by names such as `column.old`, `change.created`, `subject.wallet` and `value.true`. The sentences `person.held`, `person.approved`, `value.not_delivered` and `value.not_for_you` have `{}` for each name. */
            words?: Record<string, unknown>;
            /** @description By COLLECTION.MEMBER, a format that its schema lacks, such as `date` or `ref:students`. */
            formats?: Record<string, unknown>;
            /** @description For a collection that is not declared, the member with the title. The default is `name` or `title`. */
            titles?: Record<string, unknown>;
        };
        /**
         * Format: binary
         * @description Lines of JSON, which `x-line` describes. The last one has `done`, or is a Problem.
         */
        SpreadsheetStream: string;
        StatementLine: {
            /** @description The next piece of the ZIP file, in base64url. */
            bytes?: string;
            done?: components["schemas"]["StatementSummary"];
        };
        StatementRequest: {
            collections: string[];
            /** @description The day or the instant at whose end the rows are taken. The default is the last final block. */
            at?: string;
            /** @description The first day or instant of the listed changes. */
            from?: string;
            /** @description In minutes. The default is that of the contract. */
            utc_offset?: number;
            /** @description The default is the organisation of the caller, unless `all_owners` is true. */
            owner?: string;
            all_owners?: boolean;
            /** @description Gives the private values and reasons that the workbook shows. */
            private?: boolean;
            /** @description Gives the attached files that the workbook names. */
            files?: boolean;
            language?: string;
        };
        /**
         * Format: binary
         * @description Lines of JSON, which `x-line` describes. The last one has `done`, or is a Problem.
         */
        StatementStream: string;
        StatementSummary: {
            at: number;
            /** @description The last second up to which no entry can be missing. */
            complete: number;
            utc_offset: number;
            rows: number;
            changes: number;
            /** @description The private values that it gives. */
            disclosed: number;
            /** @description Those that it lacks, although they are neither erased nor expired. */
            withheld: number;
            /** @description Those that it lacks because they were erased. */
            erased: number;
            /** @description Those that it lacks because nodes no longer keep them. */
            expired: number;
            files: number;
            missing_files: number;
        };
        StatusSummary: {
            /** @description It changes with what a page tells any user about the node, and with the reading rights. */
            state: string;
            cleared: number;
            missing: number;
            values: number;
        };
        Status: {
            /** @description A stream with this `last_event_id` has all later events. */
            event_position: string;
            summary: components["schemas"]["StatusSummary"];
            /** @description What the operator should do. */
            advice: string[];
            /** @description That of the node's wallet. */
            organisation?: string;
            /** @enum {string} */
            organisation_copies?: "second_node" | "backup" | "once";
            api_port: number;
            /** @description Present while the node runs with `--alone` and gets no blocks from the other members. */
            may_lack_erasures?: boolean;
            /** @description The members of a closed network send this node no blocks. */
            cut_off?: boolean;
            /** @description Only members can read the network. */
            closed?: boolean;
            attachments?: components["schemas"]["AttachmentStatus"];
            attempts: number;
            attempts_per_second: number;
            best_peer_height: number;
            clock_jump?: {
                clock: number;
                seconds: number;
            };
            survival?: components["schemas"]["Survival"];
            /** @description Why no change can be saved through this node now. */
            cannot_save?: {
                /** @enum {string} */
                cause: "no_miner" | "disk" | "clock";
                /** @description The names of up to 8 miners that do not seem to run. */
                miners: string[];
            };
            /** @description Seconds by which the clock is ahead. */
            clock_error: number;
            connected_nodes: number;
            difficulty: number;
            difficulty_min: number;
            /** @description Bytes. */
            disk_free: number;
            /** @description Whole days until only the reserve is free. Present while the free space shrinks steadily. */
            disk_full_days?: number;
            downloads: components["schemas"]["Download"][];
            failed_leaders: components["schemas"]["FailedLeader"][];
            fetching: boolean;
            files: components["schemas"]["BlockFile"][];
            finality: components["schemas"]["FinalityStatus"];
            head: components["schemas"]["Hash"];
            /** @description Seconds. The number can be negative. */
            head_age: number;
            height: components["schemas"]["Height"];
            last_refusal?: components["schemas"]["LastRefusal"];
            history?: components["schemas"]["HistoryStatus"];
            leader?: components["schemas"]["Leader"];
            /** @description That of the next block. */
            protocol_version: number;
            listens_locally: boolean;
            lost: components["schemas"]["LostSummary"];
            may_mine: boolean;
            member?: string;
            mine_option: boolean;
            mining: boolean;
            name: string;
            network: components["schemas"]["Hash"];
            open_changes: number;
            peers: components["schemas"]["Peer"][];
            pending: number;
            private?: components["schemas"]["PrivateStatus"];
            outsiders?: components["schemas"]["Outsider"][];
            backups?: components["schemas"]["BackupStatus"];
            mail?: components["schemas"]["MailStatus"];
            sign_on?: components["schemas"]["SignOnStatus"];
            webhooks?: components["schemas"]["WebhookStatus"][];
            read_model?: components["schemas"]["ReadModelStatus"];
            ready_peers: number;
            /** @description The period whose changes a restore may have lost. It is present until an admin has recorded the incident. */
            restore?: {
                began: components["schemas"]["Time"];
                ended: components["schemas"]["Time"];
            };
            /** @description Present while the node does not mine or vote, because it has met another node with its wallet. */
            second_copy?: {
                address: string;
                connected: boolean;
            };
            started: components["schemas"]["Time"];
            ledger_root: components["schemas"]["Hash"];
            state_root: components["schemas"]["Hash"];
            storage: components["schemas"]["StorageStatus"];
            swarm_port: number;
            tls?: components["schemas"]["TlsStatus"];
            torrents: components["schemas"]["Torrent"][];
            version: string;
            /** @description The id of the key of the node, or an empty text. */
            wallet: string;
            /** @description Present if there are dangers that do not keep the node from working. Each text says what to do. */
            warnings?: string[];
        };
        /** @description The files in which the node keeps its blocks and its state. */
        StorageStatus: {
            /** @description The height of the block whose state is in the base file. */
            base: number;
            /** @description The files that are not repaired yet. */
            damaged: string[];
            /** @description The node only serves reads, because its disk is nearly full. */
            low_disk: boolean;
            /** @description Present while the node rebuilds its state. Only this endpoint and `/healthz` answer then. */
            rebuilt_percent?: number;
            /** @description How often damage has made the running node rebuild its state or write blocks.log again. */
            repairs: number;
            /** @description A start executes only the blocks above this height. */
            saved: number;
            writing_base: boolean;
        };
        /** @description At most 512 KiB. */
        Batch: {
            transactions: components["schemas"]["Submission"][];
        };
        /** @description `refusal` is about the transaction that follows the accepted ones. The node has ignored all later ones. */
        BatchResult: {
            accepted: components["schemas"]["Acceptance"][];
            refusal?: components["schemas"]["Problem"];
        };
        /** @description It can lack a transaction of an old block, so ask for each missing one by its id. */
        AppliedTransactions: {
            transactions: {
                id: components["schemas"]["Hash"];
                block: components["schemas"]["Hash"];
                height: number;
                shared: boolean;
                final: boolean;
            }[];
        };
        /**
         * Format: binary
         * @description A `transaction+jwt`. With private values, it is TOKEN~DISCLOSURE~…~, and its content type may also be `application/sd-jwt`.
         */
        Submission: string;
        /** @description Generated clients need one type for all successful responses of an operation. */
        SubmissionResult: components["schemas"]["Acceptance"] | components["schemas"]["PendingTransaction"] | components["schemas"]["MinedTransaction"] | components["schemas"]["LostTransaction"];
        Succession: {
            start: components["schemas"]["ProofStart"];
            steps?: components["schemas"]["SuccessionStep"][];
            keys?: components["schemas"]["Jwk"][];
            final?: components["schemas"]["Token"];
            history?: components["schemas"]["HistoryPath"];
        };
        SuccessionStep: {
            source: components["schemas"]["BlockReference"];
            target: components["schemas"]["BlockReference"];
            finality: components["schemas"]["FinalityRecord"];
            signatures: {
                [key: string]: string;
            };
        };
        Text: string;
        /**
         * Format: binary
         * @description Text in UTF-8.
         */
        TextFile: string;
        /** @description The id of a wallet or a key (RFC 7638). */
        Thumbprint: string;
        /** @description Seconds since 1970-01-01T00:00:00Z. */
        Time: number;
        Tip: {
            height: components["schemas"]["Height"];
            id: components["schemas"]["Hash"];
            iat: components["schemas"]["Time"];
            /** @description A decimal number. */
            work: string;
        };
        TlsStatus: {
            expires: components["schemas"]["Time"];
            fingerprint: string;
            web_seeds: boolean;
        };
        /** @description A JWS in compact form. */
        Token: string;
        /** @description `down` and `up` are bytes per second. The other amounts are bytes. */
        Torrent: {
            name: string;
            id: string;
            version: number;
            seeding: boolean;
            peers: number;
            done: number;
            total: number;
            down: number;
            up: number;
            downloaded: number;
            uploaded: number;
        };
        Transaction: components["schemas"]["PendingTransaction"] | components["schemas"]["MinedTransaction"] | components["schemas"]["LostTransaction"];
        TransactionEvent: {
            id: components["schemas"]["Hash"];
            wallet: components["schemas"]["Thumbprint"];
            /** @enum {string} */
            status: "pending" | "in_block" | "dropped" | "lost";
            final: boolean;
            height?: components["schemas"]["Height"];
            refusal?: string;
        };
        TransactionList: {
            /** @description The block that the list shows. */
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            /** @description The node has nothing older yet. */
            begins_at?: components["schemas"]["Height"];
            transactions: components["schemas"]["TransactionSummary"][];
        };
        /** @description The payload of a `proof+jwt` without `iss`, `iat` and `jwk`. */
        TransactionProof: {
            network: components["schemas"]["Hash"];
            start: components["schemas"]["ProofStart"];
            steps?: components["schemas"]["SuccessionStep"][];
            keys?: components["schemas"]["Jwk"][];
            final?: components["schemas"]["Token"];
            history?: components["schemas"]["HistoryPath"];
            receipt: components["schemas"]["ReceiptPath"];
        };
        TransactionSummary: {
            id: components["schemas"]["Hash"];
            height: components["schemas"]["Height"];
            iat: components["schemas"]["Time"];
            wallet: components["schemas"]["Thumbprint"];
            held?: components["schemas"]["SignedByNode"];
            name: string;
            organisation?: string;
            /** @description The first action. */
            action: string;
            actions: number;
            refusal?: string;
            event?: string;
            changes: number;
            /** @description The first three changed records. */
            records: components["schemas"]["RecordKey"][];
        };
        WaitingTransaction: {
            /** @enum {string} */
            status: "pending";
            id: components["schemas"]["Hash"];
            wallet: components["schemas"]["Thumbprint"];
            name?: string;
            seq: number;
            action: string;
            actions: number;
            expires: components["schemas"]["Time"];
        };
        Wallet: {
            id: components["schemas"]["Thumbprint"];
            name: string;
            roles: string[];
            jwk: components["schemas"]["Jwk"];
            kid: components["schemas"]["Thumbprint"];
            /** @description Only staff have this and the next three members. */
            organisation?: string;
            manager?: boolean;
            /** @description Its rights rest on no unconfirmed appointment. */
            confirmed?: boolean;
            reads?: string[];
            held?: components["schemas"]["Held"];
            /** @description It counts pending transactions too. */
            next_seq: number;
            lost: components["schemas"]["Hash"][];
            revoked?: components["schemas"]["Height"];
        };
        MatchingKeys: {
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            next?: components["schemas"]["Cursor"];
            /** @description In the order of their bytes. */
            keys: string[];
            /** @description It counts all pages. */
            total: number;
            undecided?: components["schemas"]["Undecided"];
            undecided_erased?: components["schemas"]["UndecidedErased"];
            /** @description The query names a member that no record has. */
            warning?: string;
        };
        Totals: {
            height: components["schemas"]["Height"];
            final: components["schemas"]["Height"];
            /** @description Of the records. */
            count: number;
            members: {
                [key: string]: components["schemas"]["TotalsOfMember"];
            };
            groups?: components["schemas"]["TotalsOfGroup"][];
            /** @description The time zone of months and years, unless the `time_zone` of the query or of the contract applies. */
            utc_offset?: components["schemas"]["UtcOffset"];
            undecided?: components["schemas"]["Undecided"];
            undecided_erased?: components["schemas"]["UndecidedErased"];
            /** @description The query names a member that no record has. */
            warning?: string;
        };
        TotalsOfGroup: {
            /** @description A month is like 2027-03, and a year like 2027. It is null for the records whose member is empty. */
            value: string | number | boolean | null;
            /** @description Of the records. */
            count: number;
            /** @description How many records are in this group because the caller cannot read their value. */
            lacking?: number;
            /** @description How many records are in this group because their cell is erased or not converted. */
            missing?: number;
            /** @description How many of `missing` are erased, if there are any. */
            erased?: number;
            members: {
                [key: string]: components["schemas"]["TotalsOfMember"];
            };
        };
        /** @description `sum`, `min` and `max` have the form of the member. Dates and times have no sum and no mean. */
        TotalsOfMember: {
            /** @description Of the values. */
            count: number;
            /** @description How many private values are left out, because the caller cannot read them. */
            lacking: number;
            /** @description How many cells are erased, outdated or not converted, if there are any. */
            missing?: number;
            /** @description How many of `missing` are erased, if there are any. */
            erased?: number;
            sum?: string | number;
            /** @description It has the decimals of the member, but at least 2. Halves are rounded away from zero. */
            mean?: string;
            min?: string | number;
            max?: string | number;
        };
        /**
         * Format: binary
         * @description The bytes of an .xlsx file.
         */
        Workbook: string;
        WorkbookRequest: components["schemas"]["WorkbookOfRows"] | components["schemas"]["WorkbookOfList"];
        /** @description The node reads the records with the rights of the caller. Members without a description mean the same as the parameters of lists and totals. */
        WorkbookOfList: {
            collection: string;
            /** @description Members, in their order. The default is all. The key and the revision are added. */
            columns?: string[];
            /** @description Members that get no column. */
            hidden?: string[];
            /** @description A language, such as `de`, for labels and titles. */
            labels?: string;
            group?: string;
            of?: string[];
            titles?: boolean;
            q?: string;
            /** @description For each member, its value, or an object such as {"ge":1,"lt":5} whose names are `eq` or those of the other filters. */
            where?: Record<string, unknown>;
            view?: string;
            today?: string;
            sort?: string;
            /** @description There can be any number. */
            key?: string[];
            outdated?: boolean;
            utc_offset?: components["schemas"]["UtcOffset"];
            /** @description As for totals. If the node does not know this zone, a given `utc_offset` applies. */
            time_zone?: string;
            at?: components["schemas"]["Height"];
        };
        WorkbookOfRows: {
            /** @description Of the sheet. */
            name: string;
            /** @description The first row is the header. */
            rows: unknown[][];
            /** @description For each column, `date`, `decimal:N` or an empty text. */
            formats?: string[];
            /** @description With `labels`, the titles are those after this block. */
            at?: components["schemas"]["Height"];
            /** @description A language, such as `de`. If `name` is a declared collection and the header has its members, the sheet gets labels and titles. */
            labels?: string;
        };
        WalletReference: {
            wallet: components["schemas"]["Thumbprint"];
            name?: string;
        };
        NewApiKey: {
            /** @description The last second in which the key works, in seconds since 1970. */
            expires?: number;
        };
        NewServiceAccount: {
            name: string;
            /** @description It is required if the organisation can give any role, and may be empty. */
            roles?: string[];
            /** @description The last second in which the key works, in seconds since 1970. */
            expires?: number;
        };
        ApiKey: {
            id: string;
            /** @enum {string} */
            state: "active" | "expired" | "unconfirmed";
            /** @description When it was made, in seconds since 1970. */
            created: number;
            /** @description The last second in which the key works, in seconds since 1970. */
            expires?: number;
            /** @description Its last use, in seconds since 1970. */
            last_used?: number;
        };
        ServiceAccount: {
            wallet: string;
            name: string;
            roles: string[];
            /** @description When it was made, in seconds since 1970. */
            created: number;
            /** @enum {string} */
            state: "waiting" | "active" | "revoked" | "privileged";
            keys: components["schemas"]["ApiKey"][];
            /** @description A manager signs them to add a waiting account to the staff. */
            actions?: components["schemas"]["Action"][];
            /** @description A new API key. No other answer has it. */
            key?: string;
            key_id?: string;
        };
        RemovedServiceAccount: {
            /** @description A manager signs them to revoke the wallet. */
            actions: components["schemas"]["Action"][];
        };
        ServiceAccounts: {
            /** @enum {string} */
            state: "ready" | "no_wallet" | "old_protocol" | "no_organisation" | "files";
            problem?: string;
            may_manage: boolean;
            organisation?: string;
            /** @description The roles that the caller can give. */
            roles: string[];
            /** @description Only managers and the operator see them. */
            accounts: components["schemas"]["ServiceAccount"][];
        };
        /** @description The organisation with which an admin can have service accounts, or only an obstacle. */
        OrganisationPlan: {
            id?: string;
            name?: string;
            /** @description The roles for organisation.create. */
            roles?: string[];
            /** @description The roles for each organisation.grant that follows it. */
            grants?: string[][];
            obstacle?: {
                code: string;
                detail: string;
            };
        };
        Tables: {
            tables: {
                name: string;
                key: string[];
                columns: {
                    name: string;
                    private: boolean;
                    type: string;
                }[];
            }[];
        };
        /** @description A document in OpenAPI 3.0. */
        RegisterDescription: {
            [key: string]: unknown;
        };
        /** @description Columns and `_reason`, or the arguments of an action. /v1/tables/openapi.json has their types. */
        PlainValues: {
            [key: string]: unknown;
        };
        FlatRecord: {
            _key: string;
            _missing?: {
                [key: string]: string;
            };
            /** @description The columns whose values a sign-off of the record does not cover. */
            _unsigned?: string[];
        } & {
            [key: string]: unknown;
        };
        FlatRecordList: {
            records: components["schemas"]["FlatRecord"][];
            next?: string;
            total?: number;
            outdated?: number;
            undecided?: number;
            undecided_erased?: number;
            warning?: string;
        };
        ActionOutcome: {
            transaction: string;
            events: {
                action: number;
                text: string;
                data: unknown;
            }[];
        };
        PublishedColumn: {
            name: string;
            label: string;
        };
        PublishedPage: {
            title: string;
            columns: components["schemas"]["PublishedColumn"][];
            /** @description A value that is empty, erased or not available is null. */
            records: Record<string, unknown>[];
            total: number;
            page: number;
            pages: number;
            /** @description A preview has the version of the contract. */
            version?: number;
            /** @description A preview has the texts of the page. */
            cells?: string[][];
        };
        /** @description COLUMN=TEXT for each answer, percent-encoded and joined by `&`. A form with files takes `multipart/form-data` instead. */
        FormAnswers: string;
        FormField: {
            name: string;
            label: string;
            required: boolean;
            private: boolean;
            /** @description The labels of its choices. */
            choices: string[];
            file: boolean;
            /** @description What the linked record that it fills is called, or empty. */
            group: string;
        };
        FormPreview: {
            title: string;
            introduction: string;
            fields: components["schemas"]["FormField"][];
            /** @description It tells the sender how long an entry is kept. */
            retention: string;
            version: number;
            office: string;
            declaration: string;
        };
        PublishedPreview: components["schemas"]["PublishedPage"] | components["schemas"]["FormPreview"];
        CheckPage: {
            /**
             * @description A restore switches the page off. It is `untested` until `address` is known to lead to the node.
             * @enum {unknown}
             */
            state: "off" | "restored" | "untested" | "on";
            /** @description The node serves the certificates that have this address. */
            address?: string;
            /** @description Where the node can serve them. A node without a domain has none. */
            own_address?: string;
            /** @description Why the page gives no verdicts. */
            problem?: string;
            /** @description Opening it shows the node that `address` leads to it. */
            test_link?: string;
            may_switch: boolean;
            /** @description The kinds of certificate that the caller issues. */
            kinds: {
                /** @description That of the certified records. It is empty for the transcripts of `university`. */
                collection: string;
                outdated: number;
                /** @description Their site has their last change. */
                published: boolean;
            }[];
            /** @description `kinds` lacks the last changes. Ask again in a few seconds. */
            late: boolean;
        };
        CheckPageSwitch: {
            on: boolean;
            /** @description That of the certificates. It is needed to switch on. */
            address?: string;
        };
        /** @description SPEC.md lists the files of a site for certificates. */
        SiteFile: Record<string, unknown>;
        PublishedSwitch: {
            collection: string;
            view: string;
            version: number;
            on: boolean;
        };
        PublishedView: {
            collection: string;
            view: string;
            contract: string;
            version: number;
            columns: string[];
            path: string;
            /**
             * @description An outdated view is off, and was on for another version.
             * @enum {string}
             */
            state: "on" | "off" | "outdated";
            /** @description This wallet has switched it on. */
            by?: string;
            /** @description It says why this node cannot show the view, even if it is switched on. */
            obstacle?: string;
        };
        PublishedViews: {
            may_switch: boolean;
            /** @description Here and in a switch, `view` is the name of the form. */
            forms?: components["schemas"]["PublishedView"][];
            /** @description By table: the columns for which a form can ask. */
            askable?: {
                [key: string]: string[];
            };
            views: components["schemas"]["PublishedView"][];
        };
        ErrorCode: string;
    };
    responses: never;
    parameters: never;
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type Acceptance = components['schemas']['Acceptance'];
export type AccessToken = components['schemas']['AccessToken'];
export type Action = components['schemas']['Action'];
export type ActionResult = components['schemas']['ActionResult'];
export type Appointment = components['schemas']['Appointment'];
export type AttachmentStatus = components['schemas']['AttachmentStatus'];
export type Attention = components['schemas']['Attention'];
export type Bencode = components['schemas']['Bencode'];
export type Block = components['schemas']['Block'];
export type BlockEvent = components['schemas']['BlockEvent'];
export type BlockFile = components['schemas']['BlockFile'];
export type BlockList = components['schemas']['BlockList'];
export type BlockReference = components['schemas']['BlockReference'];
export type BlockSummary = components['schemas']['BlockSummary'];
export type Branch = components['schemas']['Branch'];
export type SecretToKeep = components['schemas']['SecretToKeep'];
export type SecretTicket = components['schemas']['SecretTicket'];
export type KeptSecret = components['schemas']['KeptSecret'];
export type BrowserCode = components['schemas']['BrowserCode'];
export type BrowserPoll = components['schemas']['BrowserPoll'];
export type BrowserPollRequest = components['schemas']['BrowserPollRequest'];
export type BrowserSession = components['schemas']['BrowserSession'];
export type Chain = components['schemas']['Chain'];
export type Challenge = components['schemas']['Challenge'];
export type ChangeWarning = components['schemas']['ChangeWarning'];
export type CodedText = components['schemas']['CodedText'];
export type CodedTexts = components['schemas']['CodedTexts'];
export type Collection = components['schemas']['Collection'];
export type CollectionList = components['schemas']['CollectionList'];
export type CollectionMember = components['schemas']['CollectionMember'];
export type Contract = components['schemas']['Contract'];
export type ContractEvent = components['schemas']['ContractEvent'];
export type ContractList = components['schemas']['ContractList'];
export type ContractReview = components['schemas']['ContractReview'];
export type Cursor = components['schemas']['Cursor'];
export type DeclinedRequests = components['schemas']['DeclinedRequests'];
export type DesignCells = components['schemas']['DesignCells'];
export type DesignCheckedCells = components['schemas']['DesignCheckedCells'];
export type DesignSeries = components['schemas']['DesignSeries'];
export type DesignValuesRequest = components['schemas']['DesignValuesRequest'];
export type DesignGivenFormula = components['schemas']['DesignGivenFormula'];
export type DesignValues = components['schemas']['DesignValues'];
export type DesignCheckedFormula = components['schemas']['DesignCheckedFormula'];
export type DesignExposure = components['schemas']['DesignExposure'];
export type DesignRecordValues = components['schemas']['DesignRecordValues'];
export type DesignDerivedChange = components['schemas']['DesignDerivedChange'];
export type DesignValue = components['schemas']['DesignValue'];
export type DesignChoices = components['schemas']['DesignChoices'];
export type DesignColumn = components['schemas']['DesignColumn'];
export type DesignColumnChoices = components['schemas']['DesignColumnChoices'];
export type DesignCompiled = components['schemas']['DesignCompiled'];
export type DesignCondition = components['schemas']['DesignCondition'];
export type DesignDraft = components['schemas']['DesignDraft'];
export type DesignEdit = components['schemas']['DesignEdit'];
export type DesignError = components['schemas']['DesignError'];
export type DesignGrant = components['schemas']['DesignGrant'];
export type DesignKeyFault = components['schemas']['DesignKeyFault'];
export type DesignLine = components['schemas']['DesignLine'];
export type DesignProposal = components['schemas']['DesignProposal'];
export type DesignOddRow = components['schemas']['DesignOddRow'];
export type DesignRegister = components['schemas']['DesignRegister'];
export type DesignRegisteredTable = components['schemas']['DesignRegisteredTable'];
export type DesignRequest = components['schemas']['DesignRequest'];
export type DesignSheet = components['schemas']['DesignSheet'];
export type DesignSheetChoices = components['schemas']['DesignSheetChoices'];
export type DesignSignOff = components['schemas']['DesignSignOff'];
export type DesignSource = components['schemas']['DesignSource'];
export type DesignStream = components['schemas']['DesignStream'];
export type DesignType = components['schemas']['DesignType'];
export type CompactDisclosures = components['schemas']['CompactDisclosures'];
export type DisclosureList = components['schemas']['DisclosureList'];
export type DisclosureRequest = components['schemas']['DisclosureRequest'];
export type Disclosures = components['schemas']['Disclosures'];
export type Download = components['schemas']['Download'];
export type Doubt = components['schemas']['Doubt'];
export type DryRun = components['schemas']['DryRun'];
export type DryRunRequest = components['schemas']['DryRunRequest'];
export type Empty = components['schemas']['Empty'];
export type Entry = components['schemas']['Entry'];
export type EventStream = components['schemas']['EventStream'];
export type ExportRequest = components['schemas']['ExportRequest'];
export type FailedLeader = components['schemas']['FailedLeader'];
export type Failure = components['schemas']['Failure'];
export type FinalHeight = components['schemas']['FinalHeight'];
export type FinalityRecord = components['schemas']['FinalityRecord'];
export type FileBytes = components['schemas']['FileBytes'];
export type FileCopies = components['schemas']['FileCopies'];
export type FileStatus = components['schemas']['FileStatus'];
export type FileValue = components['schemas']['FileValue'];
export type FinalityStatus = components['schemas']['FinalityStatus'];
export type Founder = components['schemas']['Founder'];
export type Function = components['schemas']['Function'];
export type FunctionList = components['schemas']['FunctionList'];
export type FunctionSummary = components['schemas']['FunctionSummary'];
export type OpenedArguments = components['schemas']['OpenedArguments'];
export type Hash = components['schemas']['Hash'];
export type Held = components['schemas']['Held'];
export type Height = components['schemas']['Height'];
export type History = components['schemas']['History'];
export type HistoryPath = components['schemas']['HistoryPath'];
export type HistoryStatus = components['schemas']['HistoryStatus'];
export type IdentifierRequest = components['schemas']['IdentifierRequest'];
export type Identifiers = components['schemas']['Identifiers'];
export type ImportChange = components['schemas']['ImportChange'];
export type ImportChoice = components['schemas']['ImportChoice'];
export type ImportColumn = components['schemas']['ImportColumn'];
export type ImportConflict = components['schemas']['ImportConflict'];
export type ImportEdit = components['schemas']['ImportEdit'];
export type SheetPicture = components['schemas']['SheetPicture'];
export type SheetPictureTable = components['schemas']['SheetPictureTable'];
export type SheetPictureRow = components['schemas']['SheetPictureRow'];
export type SheetPictureMark = components['schemas']['SheetPictureMark'];
export type ImportLayout = components['schemas']['ImportLayout'];
export type ImportLine = components['schemas']['ImportLine'];
export type ImportNote = components['schemas']['ImportNote'];
export type ImportOptions = components['schemas']['ImportOptions'];
export type ImportPublicText = components['schemas']['ImportPublicText'];
export type ImportQuestion = components['schemas']['ImportQuestion'];
export type ImportRemark = components['schemas']['ImportRemark'];
export type ImportRequest = components['schemas']['ImportRequest'];
export type ImportRow = components['schemas']['ImportRow'];
export type ImportStream = components['schemas']['ImportStream'];
export type JoinCodes = components['schemas']['JoinCodes'];
export type JoinRequest = components['schemas']['JoinRequest'];
export type OrganisationRequest = components['schemas']['OrganisationRequest'];
export type RequestState = components['schemas']['RequestState'];
export type NextStep = components['schemas']['NextStep'];
export type Survival = components['schemas']['Survival'];
export type SiteList = components['schemas']['SiteList'];
export type Site = components['schemas']['Site'];
export type JoinRequestList = components['schemas']['JoinRequestList'];
export type Jwk = components['schemas']['Jwk'];
export type JwkSet = components['schemas']['JwkSet'];
export type KeyList = components['schemas']['KeyList'];
export type KeyRequest = components['schemas']['KeyRequest'];
export type LastRefusal = components['schemas']['LastRefusal'];
export type Leader = components['schemas']['Leader'];
export type Leaf = components['schemas']['Leaf'];
export type Logout = components['schemas']['Logout'];
export type LogoutRequest = components['schemas']['LogoutRequest'];
export type LostSummary = components['schemas']['LostSummary'];
export type LostTransaction = components['schemas']['LostTransaction'];
export type MemberDeletions = components['schemas']['MemberDeletions'];
export type MinedTransaction = components['schemas']['MinedTransaction'];
export type NeedsCheck = components['schemas']['NeedsCheck'];
export type OtherResult = components['schemas']['OtherResult'];
export type ResultDifferences = components['schemas']['ResultDifferences'];
export type MissingValue = components['schemas']['MissingValue'];
export type Welcome = components['schemas']['Welcome'];
export type TorrentList = components['schemas']['TorrentList'];
export type Network = components['schemas']['Network'];
export type NetworkParams = components['schemas']['NetworkParams'];
export type OpenApi = components['schemas']['OpenApi'];
export type OpenChange = components['schemas']['OpenChange'];
export type Organisation = components['schemas']['Organisation'];
export type OrganisationList = components['schemas']['OrganisationList'];
export type Peer = components['schemas']['Peer'];
export type PendingTransaction = components['schemas']['PendingTransaction'];
export type PrivateCopies = components['schemas']['PrivateCopies'];
export type PrivateHistory = components['schemas']['PrivateHistory'];
export type PrivateRecord = components['schemas']['PrivateRecord'];
export type PrivateRecordList = components['schemas']['PrivateRecordList'];
export type PrivateStatus = components['schemas']['PrivateStatus'];
export type PrivateValue = components['schemas']['PrivateValue'];
export type PrivateValues = components['schemas']['PrivateValues'];
export type Problem = components['schemas']['Problem'];
export type ProofStart = components['schemas']['ProofStart'];
export type ProtocolCheck = components['schemas']['ProtocolCheck'];
export type ProtocolCheckRequest = components['schemas']['ProtocolCheckRequest'];
export type Outsider = components['schemas']['Outsider'];
export type Vouchers = components['schemas']['Vouchers'];
export type TreeHead = components['schemas']['TreeHead'];
export type ReadModelStatus = components['schemas']['ReadModelStatus'];
export type Receipt = components['schemas']['Receipt'];
export type ReceiptPath = components['schemas']['ReceiptPath'];
export type ListedRecord = components['schemas']['Record'];
export type EmptiedMembers = components['schemas']['EmptiedMembers'];
export type MissingCells = components['schemas']['MissingCells'];
export type CellStates = components['schemas']['CellStates'];
export type DerivedCell = components['schemas']['DerivedCell'];
export type Undecided = components['schemas']['Undecided'];
export type UndecidedErased = components['schemas']['UndecidedErased'];
export type RecordChange = components['schemas']['RecordChange'];
export type FinalChange = components['schemas']['FinalChange'];
export type ChangePage = components['schemas']['ChangePage'];
export type WaitingViews = components['schemas']['WaitingViews'];
export type WaitingView = components['schemas']['WaitingView'];
export type PostedQuery = components['schemas']['PostedQuery'];
export type WalletRights = components['schemas']['WalletRights'];
export type CollectionRights = components['schemas']['CollectionRights'];
export type ReadingRights = components['schemas']['ReadingRights'];
export type ReadingRule = components['schemas']['ReadingRule'];
export type WritingRight = components['schemas']['WritingRight'];
export type RightsAcceptance = components['schemas']['RightsAcceptance'];
export type InboxCounts = components['schemas']['InboxCounts'];
export type InboxForm = components['schemas']['InboxForm'];
export type InboxSearch = components['schemas']['InboxSearch'];
export type InboxPage = components['schemas']['InboxPage'];
export type InboxEntry = components['schemas']['InboxEntry'];
export type InboxLinkedValues = components['schemas']['InboxLinkedValues'];
export type InboxFile = components['schemas']['InboxFile'];
export type InboxFileBytes = components['schemas']['InboxFileBytes'];
export type ClosedEntry = components['schemas']['ClosedEntry'];
export type ClosedEntryRecord = components['schemas']['ClosedEntryRecord'];
export type InboxNumbers = components['schemas']['InboxNumbers'];
export type InboxRejection = components['schemas']['InboxRejection'];
export type OwnViews = components['schemas']['OwnViews'];
export type OwnView = components['schemas']['OwnView'];
export type OwnFilter = components['schemas']['OwnFilter'];
export type ReadLog = components['schemas']['ReadLog'];
export type ReadLogGap = components['schemas']['ReadLogGap'];
export type LoggedRead = components['schemas']['LoggedRead'];
export type OwnViewId = components['schemas']['OwnViewId'];
export type MailAddress = components['schemas']['MailAddress'];
export type MailCode = components['schemas']['MailCode'];
export type MailSubscription = components['schemas']['MailSubscription'];
export type BackupFile = components['schemas']['BackupFile'];
export type BackupReceipt = components['schemas']['BackupReceipt'];
export type ReceivedBackup = components['schemas']['ReceivedBackup'];
export type BackupStatus = components['schemas']['BackupStatus'];
export type MailStatus = components['schemas']['MailStatus'];
export type WebhookStatus = components['schemas']['WebhookStatus'];
export type RecordEvent = components['schemas']['RecordEvent'];
export type RecordKey = components['schemas']['RecordKey'];
export type RecordList = components['schemas']['RecordList'];
export type RecordPath = components['schemas']['RecordPath'];
export type RecordProof = components['schemas']['RecordProof'];
export type RecordValue = components['schemas']['RecordValue'];
export type UtcOffset = components['schemas']['UtcOffset'];
export type AsOf = components['schemas']['AsOf'];
export type Author = components['schemas']['Author'];
export type WritingActions = components['schemas']['WritingActions'];
export type LoggedChange = components['schemas']['LoggedChange'];
export type ChangeLog = components['schemas']['ChangeLog'];
export type RecordVersion = components['schemas']['RecordVersion'];
export type SignOffs = components['schemas']['SignOffs'];
export type Fate = components['schemas']['Fate'];
export type Mentions = components['schemas']['Mentions'];
export type UnerasedRecords = components['schemas']['UnerasedRecords'];
export type UnerasedRecord = components['schemas']['UnerasedRecord'];
export type RecordsByKey = components['schemas']['RecordsByKey'];
export type RefusedTransaction = components['schemas']['RefusedTransaction'];
export type Register = components['schemas']['Register'];
export type RegisterAction = components['schemas']['RegisterAction'];
export type RegisterArgument = components['schemas']['RegisterArgument'];
export type RegisterCertificate = components['schemas']['RegisterCertificate'];
export type RegisterCertificateRows = components['schemas']['RegisterCertificateRows'];
export type RegisterCheck = components['schemas']['RegisterCheck'];
export type RegisterChoice = components['schemas']['RegisterChoice'];
export type RegisterKind = components['schemas']['RegisterKind'];
export type RegisterType = components['schemas']['RegisterType'];
export type RegisterChanges = components['schemas']['RegisterChanges'];
export type RegisterColumn = components['schemas']['RegisterColumn'];
export type RegisterCondition = components['schemas']['RegisterCondition'];
export type RegisterForm = components['schemas']['RegisterForm'];
export type RegisterGroup = components['schemas']['RegisterGroup'];
export type RegisterLineage = components['schemas']['RegisterLineage'];
export type RegisterList = components['schemas']['RegisterList'];
export type RegisterMessage = components['schemas']['RegisterMessage'];
export type RegisterRequest = components['schemas']['RegisterRequest'];
export type RegisterRight = components['schemas']['RegisterRight'];
export type Picture = components['schemas']['Picture'];
export type RegisterProminence = components['schemas']['RegisterProminence'];
export type RegisterRights = components['schemas']['RegisterRights'];
export type RegisterSignOff = components['schemas']['RegisterSignOff'];
export type RegisterState = components['schemas']['RegisterState'];
export type RegisterStep = components['schemas']['RegisterStep'];
export type RegisterTable = components['schemas']['RegisterTable'];
export type RegisterView = components['schemas']['RegisterView'];
export type RegisteredContract = components['schemas']['RegisteredContract'];
export type UploadedParts = components['schemas']['UploadedParts'];
export type RegisteredWallet = components['schemas']['RegisteredWallet'];
export type ReorgEvent = components['schemas']['ReorgEvent'];
export type RuleFailure = components['schemas']['RuleFailure'];
export type Session = components['schemas']['Session'];
export type SessionList = components['schemas']['SessionList'];
export type SignOnBeginning = components['schemas']['SignOnBeginning'];
export type SignOnAddress = components['schemas']['SignOnAddress'];
export type SignOnReturn = components['schemas']['SignOnReturn'];
export type SignOnSession = components['schemas']['SignOnSession'];
export type SignOnLogin = components['schemas']['SignOnLogin'];
export type SignOnConfirmation = components['schemas']['SignOnConfirmation'];
export type SignOnActions = components['schemas']['SignOnActions'];
export type SignOnTickets = components['schemas']['SignOnTickets'];
export type SignOnInput = components['schemas']['SignOnInput'];
export type SignOnSignature = components['schemas']['SignOnSignature'];
export type SignOnNewKey = components['schemas']['SignOnNewKey'];
export type SignOnCode = components['schemas']['SignOnCode'];
export type SignOnLink = components['schemas']['SignOnLink'];
export type SignOnChange = components['schemas']['SignOnChange'];
export type SignOnOverview = components['schemas']['SignOnOverview'];
export type SignOnStatus = components['schemas']['SignOnStatus'];
export type SigningKey = components['schemas']['SigningKey'];
export type SigningRequest = components['schemas']['SigningRequest'];
export type SigningSubject = components['schemas']['SigningSubject'];
export type SignedByNode = components['schemas']['SignedByNode'];
export type StaffMember = components['schemas']['StaffMember'];
export type SpreadsheetLine = components['schemas']['SpreadsheetLine'];
export type SpreadsheetRequest = components['schemas']['SpreadsheetRequest'];
export type SpreadsheetOfChanges = components['schemas']['SpreadsheetOfChanges'];
export type LogWording = components['schemas']['LogWording'];
export type SpreadsheetStream = components['schemas']['SpreadsheetStream'];
export type StatementLine = components['schemas']['StatementLine'];
export type StatementRequest = components['schemas']['StatementRequest'];
export type StatementStream = components['schemas']['StatementStream'];
export type StatementSummary = components['schemas']['StatementSummary'];
export type StatusSummary = components['schemas']['StatusSummary'];
export type Status = components['schemas']['Status'];
export type StorageStatus = components['schemas']['StorageStatus'];
export type Batch = components['schemas']['Batch'];
export type BatchResult = components['schemas']['BatchResult'];
export type AppliedTransactions = components['schemas']['AppliedTransactions'];
export type Submission = components['schemas']['Submission'];
export type SubmissionResult = components['schemas']['SubmissionResult'];
export type Succession = components['schemas']['Succession'];
export type SuccessionStep = components['schemas']['SuccessionStep'];
export type Text = components['schemas']['Text'];
export type TextFile = components['schemas']['TextFile'];
export type Thumbprint = components['schemas']['Thumbprint'];
export type Time = components['schemas']['Time'];
export type Tip = components['schemas']['Tip'];
export type TlsStatus = components['schemas']['TlsStatus'];
export type Token = components['schemas']['Token'];
export type Torrent = components['schemas']['Torrent'];
export type Transaction = components['schemas']['Transaction'];
export type TransactionEvent = components['schemas']['TransactionEvent'];
export type TransactionList = components['schemas']['TransactionList'];
export type TransactionProof = components['schemas']['TransactionProof'];
export type TransactionSummary = components['schemas']['TransactionSummary'];
export type WaitingTransaction = components['schemas']['WaitingTransaction'];
export type Wallet = components['schemas']['Wallet'];
export type MatchingKeys = components['schemas']['MatchingKeys'];
export type Totals = components['schemas']['Totals'];
export type TotalsOfGroup = components['schemas']['TotalsOfGroup'];
export type TotalsOfMember = components['schemas']['TotalsOfMember'];
export type Workbook = components['schemas']['Workbook'];
export type WorkbookRequest = components['schemas']['WorkbookRequest'];
export type WorkbookOfList = components['schemas']['WorkbookOfList'];
export type WorkbookOfRows = components['schemas']['WorkbookOfRows'];
export type WalletReference = components['schemas']['WalletReference'];
export type NewApiKey = components['schemas']['NewApiKey'];
export type NewServiceAccount = components['schemas']['NewServiceAccount'];
export type ApiKey = components['schemas']['ApiKey'];
export type ServiceAccount = components['schemas']['ServiceAccount'];
export type RemovedServiceAccount = components['schemas']['RemovedServiceAccount'];
export type ServiceAccounts = components['schemas']['ServiceAccounts'];
export type OrganisationPlan = components['schemas']['OrganisationPlan'];
export type Tables = components['schemas']['Tables'];
export type RegisterDescription = components['schemas']['RegisterDescription'];
export type PlainValues = components['schemas']['PlainValues'];
export type FlatRecord = components['schemas']['FlatRecord'];
export type FlatRecordList = components['schemas']['FlatRecordList'];
export type ActionOutcome = components['schemas']['ActionOutcome'];
export type PublishedColumn = components['schemas']['PublishedColumn'];
export type PublishedPage = components['schemas']['PublishedPage'];
export type FormAnswers = components['schemas']['FormAnswers'];
export type FormField = components['schemas']['FormField'];
export type FormPreview = components['schemas']['FormPreview'];
export type PublishedPreview = components['schemas']['PublishedPreview'];
export type CheckPage = components['schemas']['CheckPage'];
export type CheckPageSwitch = components['schemas']['CheckPageSwitch'];
export type SiteFile = components['schemas']['SiteFile'];
export type PublishedSwitch = components['schemas']['PublishedSwitch'];
export type PublishedView = components['schemas']['PublishedView'];
export type PublishedViews = components['schemas']['PublishedViews'];
export type ErrorCode = components['schemas']['ErrorCode'];
export type $defs = Record<string, never>;
export type operations = Record<string, never>;
